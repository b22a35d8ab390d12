# Lists the objects that need a step of the section "v0.1.17" in CHANGELOG.md, which also has the command.

def seconds: [scan("([0-9]+)([hms])") | (.[0] | tonumber) * {h: 3600, m: 60, s: 1}[.[1]]] | add;

# 0s means no limit, and 1s skips the wait for Pods. 30 seconds is the default grace period of a Pod.
def isShorterThanPodsNeed: . != null and (seconds | . > 1 and . < 30);

def getsAutomaticHold:
  (.holdUntilTainted | not) and any(.shutdownNotice[]?, (.nodeTaints[]? | select(.effect != "PreferNoSchedule")); true);

.items[]
| . as $object
| (
    (.spec | select((.nodeDrainTimeout | isShorterThanPodsNeed) and .nodeVolumeDetachTimeout == null)
      | "has the drain timeout \(.nodeDrainTimeout), which is shorter than the default grace period of a Pod"),
    (select(.kind == "ScheduledMachine" and (.spec | getsAutomaticHold))
      | (.spec.bootstrapSpec // .spec.bootstrapRef // .status.bootstrapRef).kind // "" | select(test("^(RKE2|KThrees)Config"))
      | "will register its Node with the pending taint, which is untested with \(.)"),
    (.spec.images.guard // empty
      | "has its own guard image \(.), which must be newer than v0.1.1")
  )
| "\($object.kind) \($object.metadata.namespace)/\($object.metadata.name) \(.)"
