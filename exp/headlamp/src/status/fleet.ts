// Sorts the objects of all kinds into one row for each Cluster.

import { groupBy, sortBy, sum } from 'lodash';
import { type Cluster, type Kind, poolKinds, type Resource } from '../api/types';
import type { ListFailure, Lists } from '../api/useLists';
import { type BookingView, hasEnded, viewBooking } from './bookings';
import { type Total, totalOf } from './capacity';
import { type AetherView, type GateView, viewAether, viewGate } from './gates';
import {
  conditionOf,
  type Finding,
  lookUp,
  lookUpReady,
  needsAttention,
  rankOf,
  worst,
} from './health';
import { type MachineView, viewMachine } from './machines';
import { checkOutdated } from './outdated';
import { type PoolView, viewPool } from './pools';
import { poolKey, reportsOf } from './reports';

export const capacityKinds = [...poolKinds, 'ScheduledPool', 'ScheduledMachine'] as const;
export const fleetKinds = [
  'Cluster',
  ...capacityKinds,
  'Booking',
  'NodeGate',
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
  /** Findings about ScheduledPools that name the Cluster, but report on none of its pools. */
  unmatched: Finding[];
}

export interface ClusterRow extends Members, Total {
  finding: Finding;
  /** Absent if there is no current count. */
  gatedNodes?: number;
  unreadable: Kind[];
}

export interface Fleet {
  /** Rows that need attention come first. */
  rows: ClusterRow[];
  /** Findings about ScheduledPools and NodeGates that belong to no row. */
  unassigned: Finding[];
}

export function viewFleet({ items, failures }: FleetLists, now: number): Fleet {
  const members = sortIntoClusters(items, now);
  const rows = members.map(each => summarize(each, failures, now));
  const unassigned = [
    ...items.ScheduledPool.filter(
      schedule => !schedule.spec.clusterName && !schedule.status?.poolStatuses
    ).map(schedule => viewUnmatched('ScheduledPool', schedule, now)),
    ...items.NodeGate.filter(gate => !gate.status?.clusterStatuses).map(gate =>
      viewUnmatched('NodeGate', gate, now)
    ),
  ];
  return {
    rows: sortBy(rows, row => -urgencyOf(row), 'key'),
    unassigned: unassigned.filter(needsAttention),
  };
}

/** Normal progress has no urgency, so that a row stays in place while its Cluster wakes. */
export function urgencyOf({ finding }: ClusterRow): number {
  return needsAttention(finding) ? rankOf(finding) : 0;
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
  const reports = groupBy(
    items.ScheduledPool.flatMap(schedule => reportsOf(schedule, now)),
    'key'
  );
  for (const kind of poolKinds) {
    for (const pool of items[kind].filter(each => !each.metadata.deletionTimestamp)) {
      const members = membersOf(pool, pool.spec.clusterName);
      const key = poolKey(members.namespace, kind, pool.metadata.name);
      members.pools.push(viewPool(kind, pool, members.cluster, reports[key] ?? [], now));
    }
  }
  for (const schedule of items.ScheduledPool) {
    if (schedule.spec.clusterName && !schedule.status?.poolStatuses) {
      membersOf(schedule, schedule.spec.clusterName).unmatched.push(
        viewUnmatched('ScheduledPool', schedule, now)
      );
    }
  }
  for (const machine of items.ScheduledMachine) {
    membersOf(machine, machine.spec.clusterName).machines.push(viewMachine(machine, now));
  }
  const bookings = items.Booking.filter(booking => !hasEnded(booking, now));
  for (const booking of sortBy(
    bookings,
    ({ spec }) => spec.from ?? '',
    ({ spec }) => spec.until
  )) {
    membersOf(booking, booking.spec.clusterName).bookings.push(viewBooking(booking, now));
  }
  for (const installation of items.AetherInstallation) {
    membersOf(installation, installation.spec.clusterName).aether.push(
      viewAether(installation, now)
    );
  }
  for (const members of all.values()) {
    const gates = items.NodeGate.filter(gate => gate.metadata.namespace === members.namespace);
    members.gates = gates.flatMap(gate => viewGate(gate, members.name, now) ?? []);
  }
  return [...all.values()];
}

function viewUnmatched(kind: Kind, object: Resource, now: number): Finding {
  const name = `${object.metadata.namespace}/${object.metadata.name}`;
  return withSubject({ kind, name, finding: checkOutdated(object, now) ?? lookUp(object, now) });
}

/** Returns the finding with a message that names its object. */
function withSubject({
  kind,
  name,
  finding,
}: {
  kind: string;
  name: string;
  finding: Finding;
}): Finding {
  const subject = `${kind} ${name}`;
  const message = finding.message || finding.reason;
  return { ...finding, message: message.includes(subject) ? message : `${subject}: ${message}` };
}

function summarize(members: Members, failures: ListFailure[], now: number): ClusterRow {
  const unreadable = failures
    .filter(({ namespace }) => !namespace || namespace === members.namespace)
    .map(failure => failure.kind);
  const capacity = [...members.pools, ...members.machines];
  const outage = checkOutage(members.cluster, now);
  const finding = worst([
    checkInputs(members, unreadable, now),
    ...members.unmatched,
    ...[...capacity, ...members.gates, ...members.aether].map(withSubject),
    ...members.bookings.map(checkBooking),
  ]);
  const total = totalOf(capacity);
  const hasUnseenNodes =
    outage !== undefined && total.state !== 'Asleep' && total.state !== 'No schedule';
  const isUnknown = hasUnseenNodes || capacityKinds.some(kind => unreadable.includes(kind));
  const gated = members.gates.filter(view => !view.gate.spec.dryRun).map(view => view.gatedNodes);
  return {
    ...members,
    ...(isUnknown ? { state: 'Unknown' } : total),
    finding: outage ?? finding,
    gatedNodes:
      unreadable.includes('NodeGate') || gated.includes(undefined) ? undefined : sum(gated),
    unreadable,
  };
}

/** A Booking without Nodes is only a warning, so that it does not hide the pool's own problem. */
function checkBooking({ booking, finding }: BookingView): Finding | undefined {
  if (finding.health !== 'Problem') {
    return undefined;
  }
  return {
    ...withSubject({ kind: 'Booking', name: booking.metadata.name, finding }),
    health: 'Warning',
  };
}

function checkOutage(cluster: Cluster | undefined, now: number): Finding | undefined {
  const isProvisioned =
    cluster?.status?.initialization?.controlPlaneInitialized && !cluster.metadata.deletionTimestamp;
  if (!isProvisioned || conditionOf(cluster, 'RemoteConnectionProbe')?.status !== 'False') {
    return undefined;
  }
  const message =
    "The state of the Nodes is unknown. Check the Cluster's API server and its kubeconfig Secret.";
  return lookUpReady({ status: 'Unknown', reason: 'ClusterUnreachable', message }, now);
}

function checkInputs({ cluster }: Members, unreadable: Kind[], now: number): Finding | undefined {
  if (unreadable.length > 0) {
    return {
      health: 'Unknown',
      reason: 'Incomplete',
      message: `Cannot read ${pluralsOf(unreadable)}.`,
    };
  }
  if (!cluster) {
    return lookUpReady(
      {
        status: 'False',
        reason: 'ClusterNotFound',
        message: 'Other objects name this Cluster, but it does not exist.',
      },
      now
    );
  }
  return undefined;
}

export function pluralsOf(kinds: Kind[]): string {
  return kinds.map(kind => `${kind}s`).join(', ');
}
