// Builds objects for tests.

import type {
  Booking,
  Condition,
  ConditionStatus,
  NodeGate,
  PoolReport,
  Resource,
  ScheduledMachine,
  ScheduledPool,
  Verdict,
} from '../api/types';
import { checksumOf } from '../status/current';
import type { FleetLists } from '../status/fleet';

export const now = Date.parse('2027-01-11T20:00:00Z');
export const morning = '2027-01-12T06:00:00Z';
export const officeHours =
  'Inactive until Tue 2027-01-12 06:00 UTC: outside windows[0], mon-fri 06:00-17:00.';

export function condition(
  type: string,
  status: ConditionStatus,
  reason: string,
  message?: string
): Condition {
  const lastTransitionTime = new Date(now).toISOString();
  return { type, status, reason, message, lastTransitionTime, observedGeneration: 1 };
}

/** Returns an object that was created at `now`. Its status has no verdict. */
export function object<Spec, Status>(
  name: string,
  spec: Spec,
  status: Status,
  ...conditions: Condition[]
): Resource<Spec, Status> {
  const creationTimestamp = new Date(now).toISOString();
  return {
    metadata: {
      namespace: 'team',
      name,
      uid: name,
      resourceVersion: '1',
      generation: 1,
      creationTimestamp,
    },
    spec,
    status: { observedGeneration: 1, conditions, ...status },
  };
}

/** Adds a verdict to an object, as the manager does. */
export function publish<T extends Resource>(base: T, verdict: Verdict = { severity: 'OK' }): T {
  const basis = checksumOf(base.status?.conditions ?? []);
  return { ...base, status: { ...base.status, verdict: { ...verdict, basis } } };
}

export const asleep: PoolReport = {
  kind: 'MachineDeployment',
  wantedNodes: 0,
  readyNodes: 0,
  reason: 'AtDesiredSize',
  verdict: { severity: 'OK', reason: 'AtDesiredSize' },
  nextChange: morning,
  size: '0',
  nextSize: '2',
  nextSizeTime: morning,
  bookedSize: '2',
};

export const awake: Partial<PoolReport> = {
  wantedNodes: 2,
  readyNodes: 2,
  size: '2',
  nextSize: '0',
};

export function nightly(status: ScheduledPool['status'] = {}, verdict?: Verdict): ScheduledPool {
  const ready = condition('Ready', 'True', 'AtDesiredSize');
  return publish(object('nightly', { outside: {} }, status, ready), verdict);
}

/** Returns a ScheduledMachine that runs only on demand. */
export function gpu(status: ScheduledMachine['status'] = {}): ScheduledMachine {
  const ready = condition('Ready', 'True', 'OutOfWindow');
  return publish(object('gpu', { clusterName: 'dev' }, status, ready));
}

export function gate(status: NodeGate['status'] = {}, verdict?: Verdict): NodeGate {
  const spec = { taint: { key: 'example.com/cni-not-ready' } };
  return publish(object('cni', spec, status, condition('Ready', 'True', 'Active')), verdict);
}

export function booking(
  spec: Partial<Booking['spec']>,
  ready = condition('Ready', 'True', 'NodesReady')
): Booking {
  const complete = { clusterName: 'dev', until: morning, by: 'me', ...spec };
  return publish(object('late', complete, {}, ready));
}

/** Returns Clusters with one pool each, which has the Cluster's name and is asleep by default. */
export function fleet(
  reports: Record<string, Partial<PoolReport>> = { dev: {} },
  status: ScheduledPool['status'] = {}
): FleetLists['items'] {
  const poolStatuses = Object.entries(reports).map(([name, report]) => ({
    ...asleep,
    ...report,
    name,
  }));
  return {
    Cluster: poolStatuses.map(({ name }) => object(name, {}, {})),
    MachineDeployment: poolStatuses.map(({ name, wantedNodes, readyNodes }) =>
      object(
        name,
        { clusterName: name, replicas: wantedNodes },
        { readyReplicas: readyNodes },
        condition('ReplicasScheduled', 'True', 'OutOfWindow', officeHours)
      )
    ),
    MachinePool: [],
    ScheduledPool: [nightly({ poolStatuses, ...status })],
    ScheduledMachine: [],
    Booking: [],
    NodeGate: [],
    AetherAddon: [],
    AetherInstallation: [],
  };
}
