import { describe, expect, it } from 'vitest';
import type { PoolReport } from '../api/types';
import {
  asleep,
  booking,
  condition,
  fleet,
  gate,
  morning,
  nightly,
  now,
  object,
} from '../testing/objects';
import { type FleetLists, viewFleet } from './fleet';

const hourLater = now + 3_600_000;
const starting = { wantedNodes: 2, ready: 'False', reason: 'ScalingUp' } as const;

function view(items: Partial<FleetLists['items']>, time = now) {
  return viewFleet({ items: { ...fleet(), ...items }, failures: [], polled: [] }, time);
}

function summaries(items: Partial<FleetLists['items']>, time = now): string[] {
  return view(items, time).rows.map(
    ({ state, finding }) => `${state}, ${finding.health}, ${finding.reason}`
  );
}

describe('viewFleet', () => {
  it.each<[string, Partial<PoolReport>]>([
    ['Asleep, OK, AtDesiredSize', {}],
    ['Awake, OK, AtDesiredSize', { wantedNodes: 2, readyNodes: 2 }],
    ['Starting, Progressing, ScalingUp', starting],
    ['Stopping, Progressing, ScalingDown', { reason: 'ScalingDown' }],
    ['Not ready, Problem, NodeMissing', { ...starting, outcome: { nodeLost: true } }],
    ['Asleep, Problem, NodeWithoutMachine', { nodesWithoutMachine: 1 }],
    ['Asleep, Problem, OfALaterRelease', { ready: 'False', reason: 'OfALaterRelease' }],
    ['Unknown, Unknown, StatusOutOfDate', { nextChange: '2027-01-11T19:58:00Z' }],
    [
      'Unknown, Unknown, StatusOutOfDate',
      { ...starting, outcome: { missingNodes: { count: 2, deadline: '2027-01-11T19:58:00Z' } } },
    ],
  ])('shows a pool as %s', (expected, report) => {
    expect(summaries(fleet({ dev: report }))).toEqual([expected]);
  });

  it('sorts problems first, and leaves a starting Cluster in place', () => {
    const items = fleet({
      a: {},
      b: starting,
      c: { reason: 'AboveScheduledSize' },
      d: { ...starting, reason: 'NodeMissing' },
    });
    expect(view(items).rows.map(row => row.name)).toEqual(['d', 'c', 'a', 'b']);
  });

  it('reads omitted pools from their group, and shows the others as unknown', () => {
    const schedule = nightly({
      pools: 3,
      poolStatuses: [{ ...asleep, name: 'a' }],
      omittedPoolGroups: [{ ...asleep, ...starting, names: ['b'] }],
    });
    expect(summaries({ ...fleet({ a: {}, b: {}, c: {} }), ScheduledPool: [schedule] })).toEqual([
      'Unknown, Unknown, NotReported',
      'Asleep, OK, AtDesiredSize',
      'Starting, Progressing, ScalingUp',
    ]);
  });

  it.each([{ observedGeneration: 0 }, { pools: 1, readyNodes: 3 }])(
    'distrusts a ScheduledPool with %o',
    status => {
      const schedule = nightly({ poolStatuses: [{ ...asleep, name: 'dev' }], ...status });
      expect(summaries({ ScheduledPool: [schedule] })).toEqual([
        'Unknown, Unknown, StatusOutOfDate',
      ]);
    }
  );

  it('counts a pool with two schedules once, and adds ScheduledMachines', () => {
    const { ScheduledPool } = fleet({ dev: { wantedNodes: 2, readyNodes: 2 } });
    const nextChange = '2027-01-11T22:00:00Z';
    const machine = object(
      'gpu',
      { clusterName: 'dev' },
      { nextChange },
      condition('Ready', 'True', 'OutOfWindow')
    );
    const { rows } = view({
      ScheduledPool: [...ScheduledPool, ...ScheduledPool],
      ScheduledMachine: [machine],
    });
    expect(rows).toMatchObject([
      { state: 'Partly asleep', nodes: { wanted: 2, ready: 2 }, nextChange },
    ]);
  });

  it('shows a pool that has only the ClusterClass variable', () => {
    const topology = {
      variables: [{ name: 'schedule', value: {} }],
      workers: { machineDeployments: [{ name: 'md' }] },
    };
    const pool = object(
      'workers',
      { clusterName: 'dev', replicas: 2 },
      {},
      condition('ReplicasScheduled', 'True', 'InWindow')
    );
    pool.metadata.labels = { 'topology.cluster.x-k8s.io/deployment-name': 'md' };
    pool.metadata.annotations = {
      '5spot.finos.org/scheduled-replicas': '2 since 2027-01-11T20:00:00Z',
    };
    const items = {
      Cluster: [object('dev', { topology }, {})],
      MachineDeployment: [pool],
      ScheduledPool: [],
    };
    expect(summaries(items)).toEqual(['Starting, Progressing, ScalingUp']);
    expect(summaries(items, hourLater)).toEqual(['Not ready, Problem, NodeMissing']);
  });

  it('reports an outage instead of its symptoms', () => {
    const cluster = object(
      'dev',
      {},
      { initialization: { controlPlaneInitialized: true } },
      condition('RemoteConnectionProbe', 'False', 'ProbeFailed')
    );
    const items = { ...fleet({ dev: { ...starting, reason: 'NodeMissing' } }), Cluster: [cluster] };
    expect(summaries(items)).toEqual(['Unknown, Unknown, ClusterUnreachable']);
  });

  it('reports a selector that matches nothing', () => {
    const schedule = nightly({
      conditions: [condition('Ready', 'False', 'PoolNotFound', 'no match')],
    });
    expect(view({ ScheduledPool: [schedule] }).unassigned).toMatchObject([
      { message: 'ScheduledPool team/nightly: no match' },
    ]);
  });

  it('blames a long wait at a gate only on its own Cluster', () => {
    const clusterStatuses = [
      { name: 'a' },
      { name: 'b', gatedNodes: 30, reason: 'AllNodesGated', since: '2027-01-11T20:00:00Z' },
    ];
    const items = {
      ...fleet({ a: {}, b: {} }),
      NodeGate: [gate({ clusters: 2, gatedNodes: 30, clusterStatuses })],
    };
    expect(view(items, hourLater).rows).toMatchObject([
      { name: 'b', gatedNodes: 30, finding: { health: 'Problem' } },
      { name: 'a', gatedNodes: 0, finding: { health: 'OK' } },
    ]);
  });

  it('has no count of gated Nodes if a gate omits Clusters', () => {
    expect(view({ NodeGate: [gate({ clusters: 1 })] }).rows).toMatchObject([
      { gatedNodes: undefined, finding: { health: 'Unknown' } },
    ]);
  });

  it('warns about a Booking that has no effect', () => {
    const outranked = booking({}, condition('Ready', 'False', 'OverriddenOff'));
    expect(summaries({ Booking: [outranked] })).toEqual(['Asleep, Warning, OverriddenOff']);
  });

  it('expects an upcoming Booking to start, and drops it at its end', () => {
    const items = {
      Booking: [booking({ from: '2027-01-11T20:30:00Z' }, condition('Ready', 'False', 'Upcoming'))],
    };
    const healthAt = (time: number) => view(items, time).rows[0]?.bookings[0]?.finding.health;
    expect([now, hourLater, Date.parse(morning)].map(healthAt)).toEqual([
      'OK',
      'Unknown',
      undefined,
    ]);
  });
});
