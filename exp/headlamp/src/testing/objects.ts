// Builds objects for tests.

import type {
  Booking,
  Condition,
  ConditionStatus,
  NodeGate,
  PoolReport,
  Resource,
  ScheduledPool,
} from '../api/types';
import type { FleetLists } from '../status/fleet';

export const now = Date.parse('2027-01-11T20:00:00Z');
export const morning = '2027-01-12T06:00:00Z';

export function condition(
  type: string,
  status: ConditionStatus,
  reason: string,
  message?: string
): Condition {
  return { type, status, reason, message, lastTransitionTime: new Date(now).toISOString() };
}

export function object<Spec, Status>(
  name: string,
  spec: Spec,
  status: Status,
  ...conditions: Condition[]
): Resource<Spec, Status> {
  return {
    metadata: { namespace: 'team', name, uid: name, resourceVersion: '1', generation: 1 },
    spec,
    status: { observedGeneration: 1, conditions, ...status },
  };
}

export const asleep: PoolReport = {
  kind: 'MachineDeployment',
  wantedNodes: 0,
  readyNodes: 0,
  ready: 'True',
  reason: 'AtDesiredSize',
  nextChange: morning,
};

export function nightly(status: ScheduledPool['status'] = {}): ScheduledPool {
  return object('nightly', { outside: {} }, status, condition('Ready', 'True', 'AtDesiredSize'));
}

export function gate(status: NodeGate['status'] = {}): NodeGate {
  return object(
    'cni',
    { taint: { key: 'example.com/cni-not-ready' } },
    status,
    condition('Ready', 'True', 'Active')
  );
}

export function booking(
  spec: Partial<Booking['spec']>,
  ready = condition('Ready', 'True', 'NodesReady')
): Booking {
  return object('late', { clusterName: 'dev', until: morning, by: 'me', ...spec }, {}, ready);
}

/** Returns Clusters with one pool each, which has the Cluster's name and is asleep by default. */
export function fleet(
  reports: Record<string, Partial<PoolReport>> = { dev: {} }
): FleetLists['items'] {
  const poolStatuses = Object.entries(reports).map(([name, report]) => ({
    ...asleep,
    ...report,
    name,
  }));
  return {
    Cluster: poolStatuses.map(({ name }) => object(name, {}, {})),
    MachineDeployment: poolStatuses.map(({ name }) =>
      object(name, { clusterName: name }, {}, condition('ReplicasScheduled', 'True', 'OutOfWindow'))
    ),
    MachinePool: [],
    ScheduledPool: [nightly({ poolStatuses })],
    ScheduledMachine: [],
    Booking: [],
    NodeGate: [],
    AetherInstallation: [],
  };
}
