# Lists the objects that need a step for "Up to v0.1.16" in docs/reference/releases.md, which also has the command.

def getsAutomaticHold:
  (.holdUntilTainted | not) and any(.nodeTaints[]?; .effect != "PreferNoSchedule");

.items[]
| . as $object
| (
    (select(.kind == "ScheduledMachine" and (.spec | getsAutomaticHold))
      | (.spec.bootstrapSpec // .spec.bootstrapRef // .status.bootstrapRef).kind // "" | select(test("^(RKE2|KThrees)Config"))
      | "will register its Node with the pending taint, which is untested with \(.)"),
    (.spec.images.guard // empty
      | "has its own guard image \(.), which must be newer than v0.1.1")
  )
| "\($object.kind) \($object.metadata.namespace)/\($object.metadata.name) \(.)"
