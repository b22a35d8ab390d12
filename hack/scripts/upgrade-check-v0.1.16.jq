# Lists the objects that may need a step for "Up to v0.1.15" in docs/reference/releases.md, which also has the command.

def key($namespace; $name): "\($namespace)/\($name)";
def minutes: split(":") | map(tonumber) | .[0] * 60 + .[1];
def schedule: if .kind == "SharedSchedule" then .spec else .spec.schedule // {} end;

def hasGapOfOneMinute:
  [.windows[]?.end | minutes + 1] as $minutesAfterEnds
  | any(24 * 60, (.windows[]?.start | minutes); IN($minutesAfterEnds[]));

(.items | map(select(.kind == "SharedSchedule")) | INDEX(key(.metadata.namespace; .metadata.name))) as $shared
| .items[]
| . as $object
| schedule as $schedule
| def lookUp: $shared[key(.namespace // $object.metadata.namespace; .name)].spec // {};
  (if $schedule.ref then $schedule.ref | lookUp else $schedule end) as $hours
| def hasOnlyDaysOff:
    [$schedule.onDemand, $hours.onDemand, $hours.windows, $hours.daysOfWeek, $hours.hoursOfDay,
      (($schedule, $hours, (($schedule, $hours).exceptionsFrom[]? | lookUp)).exceptions[]? | .active)]
    | any | not;
  def hasTimesInAnotherZone:
    (.timezone // "UTC" | IN("UTC", $hours.timezone) | not) and any(.exceptions[]?; .start or .end);
  (
    (select(.kind == "ScheduledMachine") | .spec
      | select(any(.nodeDrainTimeout, .nodeVolumeDetachTimeout; . != null and test("^(0+[hms])+$")))
      | "has a timeout of 0s, which will mean no limit"),
    (select(.kind == "ScheduledMachine" and .spec.nodeDrainTimeout == "5m")
      | "has the drain timeout 5m, which may be the earlier default"),
    (select(IN(.kind; "ScheduledMachine", "ScheduledPool") and hasOnlyDaysOff)
      | "has only days off, and will be invalid"),
    ($schedule.exceptionsFrom[]? | select(.keepTimezone == null) | .name as $list | lookUp | select(hasTimesInAnotherZone)
      | "will read the times of \($list) in \(.timezone)"),
    (select($schedule | hasGapOfOneMinute)
      | "may have a gap of one minute, which will be closed"),
    ([.status.conditions[]?.reason] | unique[] | select(IN("VersionSkew", "NameTaken", "ProviderSkipsDrain"))
      | "reports \(.)"),
    (.spec.nodeTaints[]? | select(.key | endswith("not-ready"))
      | "will lose the taint \(.key)"),
    (.spec.patches[]? | select(.patch | test("maxSurge|Recreate"))
      | "has a patch that the workload cluster may reject")
  )
| "\($object.kind) \(key($object.metadata.namespace; $object.metadata.name)) \(.)"
