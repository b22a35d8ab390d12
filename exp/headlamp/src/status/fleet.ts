// Sorts the objects of all kinds into one row for each Cluster.

import { groupBy, sortBy, sum } from 'lodash';
import {
  type Cluster,
  type Kind,
  poolKinds,
  type Resource,
  type ScheduledPool,
  type Verdict,
} from '../api/types';
import type { ListFailure, Lists } from '../api/useLists';
import { type BookingView, hasEnded, viewBooking } from './bookings';
import { type Total, totalOf } from './capacity';
import { announcedChanges, type Context, publishedVerdict, readStatus } from './current';
import { type AetherView, type GateView, viewAether, viewGate } from './gates';
import { type MachineView, viewMachine } from './machines';
import { type PoolView, viewPool } from './pools';
import { poolKey, reportsOf, unlistedPoolsOf } from './reports';
import { conditionOf, needsAttention, rankOf, urgentFirst, withSubject, worst } from './verdict';

export const capacityKinds = [...poolKinds, 'ScheduledPool', 'ScheduledMachine'] as const;
export const fleetKinds = [
  'Cluster',
  ...capacityKinds,
  'Booking',
  'NodeGate',
  'AetherAddon',
  'AetherInstallation',
] as const;
export type FleetLists = Lists<(typeof fleetKinds)[number]>;

interface Members {
  key: string;
  namespace: string;
  name: string;
  /** Absent if other objects name a Cluster that is missing or unreadable. */
  cluster?: Cluster;
  pools: PoolView[];
  machines: MachineView[];
  bookings: BookingView[];
  gates: GateView[];
  aether: AetherView[];
  /** Verdicts on ScheduledPools that name the Cluster, but report on none of its pools. */
  unmatched: Verdict[];
}

export interface ClusterRow extends Members, Total {
  verdict: Verdict;
  /** The verdicts on the members that need attention, worst first. */
  findings: Verdict[];
  /** Present if the Cluster is unreachable. */
  outage?: Verdict;
  /** Absent if there is no current count. */
  gatedNodes?: number;
  unreadable: Kind[];
}

export interface Fleet {
  /** Rows that need attention come first. */
  rows: ClusterRow[];
  /** Verdicts on ScheduledPools, NodeGates and AetherAddons that belong to no row. */
  unassigned: Verdict[];
  /** Explains what the page cannot show, and why. */
  limitations: string[];
}

export function viewFleet({ items, failures }: FleetLists, now: number): Fleet {
  const rows = sortIntoClusters(items, now).map(each => summarize(each, failures));
  const overfull = items.ScheduledPool.filter(isOverfull);
  const withoutCluster = items.ScheduledPool.filter(
    schedule => !schedule.spec.clusterName && !schedule.status?.poolStatuses
  );
  const gates = items.NodeGate.filter(gate => !gate.status?.clusterStatuses);
  const unassigned = [
    ...[...withoutCluster, ...overfull].map(each => viewWhole('ScheduledPool', each, { now })),
    ...gates.map(gate => viewWhole('NodeGate', gate, { now })),
    ...items.AetherAddon.map(addon => viewWhole('AetherAddon', addon, { now })),
  ];
  return {
    rows: urgentFirst(sortBy(rows, 'key')),
    unassigned: unassigned.filter(needsAttention),
    limitations: overfull.map(describeOverflow),
  };
}

function isOverfull(schedule: ScheduledPool): boolean {
  return unlistedPoolsOf(schedule) > 0;
}

function describeOverflow(schedule: ScheduledPool): string {
  const { namespace, name } = schedule.metadata;
  const count = unlistedPoolsOf(schedule);
  return `ScheduledPool ${namespace}/${name} has no room in its status for ${count} of its pools, so their rows show only Cluster API's counts and conditions. Split the ScheduledPool.`;
}

function sortIntoClusters(items: FleetLists['items'], now: number): Members[] {
  const all = new Map<string, Members>();
  function membersOf({ metadata: { namespace } }: Resource, name: string): Members {
    const key = `${namespace}/${name}`;
    const members = all.get(key) ?? {
      key,
      namespace,
      name,
      pools: [],
      machines: [],
      bookings: [],
      gates: [],
      aether: [],
      unmatched: [],
    };
    all.set(key, members);
    return members;
  }

  for (const cluster of items.Cluster) {
    membersOf(cluster, cluster.metadata.name).cluster = cluster;
  }
  const contextOf = ({ cluster }: Members): Context => ({ now, cluster });
  const reports = groupBy(items.ScheduledPool.flatMap(reportsOf), 'key');
  const overfull = groupBy(items.ScheduledPool.filter(isOverfull), 'metadata.namespace');
  for (const kind of poolKinds) {
    for (const pool of items[kind].filter(each => !each.metadata.deletionTimestamp)) {
      const members = membersOf(pool, pool.spec.clusterName);
      const sources = {
        reports: reports[poolKey(members.namespace, kind, pool.metadata.name)] ?? [],
        overfull: overfull[members.namespace] ?? [],
      };
      members.pools.push(viewPool(kind, pool, sources, contextOf(members)));
    }
  }
  for (const schedule of items.ScheduledPool) {
    if (schedule.spec.clusterName && !schedule.status?.poolStatuses) {
      const members = membersOf(schedule, schedule.spec.clusterName);
      members.unmatched.push(viewWhole('ScheduledPool', schedule, contextOf(members)));
    }
  }
  for (const machine of items.ScheduledMachine) {
    const members = membersOf(machine, machine.spec.clusterName);
    members.machines.push(viewMachine(machine, contextOf(members)));
  }
  const bookings = items.Booking.filter(booking => !hasEnded(booking, now));
  for (const booking of sortBy(
    bookings,
    ({ spec }) => spec.from ?? '',
    ({ spec }) => spec.until
  )) {
    const members = membersOf(booking, booking.spec.clusterName);
    members.bookings.push(viewBooking(booking, contextOf(members)));
  }
  for (const installation of items.AetherInstallation) {
    const members = membersOf(installation, installation.spec.clusterName);
    members.aether.push(viewAether(installation, contextOf(members)));
  }
  for (const members of all.values()) {
    const gates = items.NodeGate.filter(gate => gate.metadata.namespace === members.namespace);
    members.gates = gates.flatMap(gate => viewGate(gate, members.name, contextOf(members)) ?? []);
  }
  return [...all.values()];
}

function viewWhole(
  kind: Kind,
  object: Resource<object, { nextChange: string }>,
  context: Context
): Verdict {
  const name = `${object.metadata.namespace}/${object.metadata.name}`;
  const reported = publishedVerdict(object);
  const owed = announcedChanges(object.status ?? {}, context.now);
  return withSubject({ kind, name, verdict: readStatus(object, reported, context, owed).verdict });
}

function summarize(members: Members, failures: ListFailure[]): ClusterRow {
  const unreadable: Kind[] = failures
    .filter(({ namespace }) => !namespace || namespace === members.namespace)
    .map(failure => failure.kind)
    .filter(kind => kind !== 'AetherAddon'); // No row depends on them.
  const capacity = [...members.pools, ...members.machines];
  const outage = checkOutage(members.cluster);
  const ofMembers = [
    ...members.unmatched,
    ...[...capacity, ...members.gates, ...members.aether, ...members.bookings].map(withSubject),
  ];
  const verdict = worst([checkInputs(unreadable), outage, ...ofMembers]);
  const total = totalOf(capacity);
  const hasUnseenNodes =
    outage !== undefined && total.state !== 'Asleep' && total.state !== 'No schedule';
  const isUnknown = hasUnseenNodes || capacityKinds.some(kind => unreadable.includes(kind));
  const gated = members.gates.filter(view => !view.gate.spec.dryRun).map(view => view.gatedNodes);
  return {
    ...members,
    ...(isUnknown ? { state: 'Unknown' } : total),
    verdict,
    findings: sortBy(ofMembers.filter(needsAttention), each => -rankOf(each)),
    outage,
    gatedNodes:
      unreadable.includes('NodeGate') || gated.includes(undefined) ? undefined : sum(gated),
    unreadable,
  };
}

/** Has the same rule as ShouldAnswer in internal/kube/capi. */
function shouldAnswer(cluster: Cluster | undefined): boolean {
  if (!cluster || cluster.metadata.deletionTimestamp) {
    return false;
  }
  const initialization = cluster.status?.initialization;
  const isInitialized =
    initialization?.controlPlaneInitialized ||
    conditionOf(cluster, 'ControlPlaneInitialized')?.status === 'True';
  const hasNoControlPlane =
    !cluster.spec.controlPlaneRef &&
    !cluster.spec.topology &&
    conditionOf(cluster, 'ControlPlaneMachinesReady')?.reason === 'NoReplicas';
  return isInitialized || (hasNoControlPlane && !!initialization?.infrastructureProvisioned);
}

function checkOutage(cluster: Cluster | undefined): Verdict | undefined {
  if (!shouldAnswer(cluster) || conditionOf(cluster, 'RemoteConnectionProbe')?.status !== 'False') {
    return undefined;
  }
  const message = 'The Cluster is unreachable. Check its API server and its kubeconfig Secret.';
  return { severity: 'Unknown', reason: 'ClusterUnreachable', message };
}

function checkInputs(unreadable: Kind[]): Verdict | undefined {
  if (unreadable.length === 0) {
    return undefined;
  }
  const message = `Cannot read ${pluralsOf(unreadable)}.`;
  return { severity: 'Unknown', reason: 'Incomplete', message };
}

export function pluralsOf(kinds: Kind[]): string {
  return kinds.map(kind => `${kind}s`).join(', ');
}
