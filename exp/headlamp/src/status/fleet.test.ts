import { describe, expect, it } from 'vitest';
import type { Condition, NodeGate, Outcome, PoolReport, Resource, Verdict } from '../api/types';
import {
  asleep,
  awake,
  booking,
  condition,
  fleet,
  gate,
  gpu,
  morning,
  nightly,
  now,
  object,
  publish,
} from '../testing/objects';
import { type FleetLists, viewFleet } from './fleet';
import { nextChangeOf } from './sizes';

type Items = Partial<FleetLists['items']>;

const withinAllowance = now + 60_000;
const afterAllowance = now + 61_000;
const justNow = new Date(now).toISOString();
const problem = (reason: string): Verdict => ({ severity: 'Problem', reason });
const minutesAgo = (minutes: number) => new Date(now - minutes * 60_000).toISOString();
const starting: Partial<PoolReport> = {
  wantedNodes: 2,
  size: '2',
  reason: 'ScalingUp',
  verdict: { severity: 'Progressing', reason: 'ScalingUp' },
};

function view(items: Items, time = now) {
  return viewFleet({ items: { ...fleet(), ...items }, failures: [], polled: [] }, time);
}

function summaries(items: Items, time = now): string[] {
  return view(items, time).rows.map(({ state, verdict }) =>
    [state, verdict.severity, verdict.reason].filter(Boolean).join(', ')
  );
}

function gatedSince(since: string, verdict: Verdict): NodeGate {
  const clusterStatuses = [{ name: 'dev', gatedNodes: 1, reason: 'Gated', since, verdict }];
  return gate({ clusters: 1, gatedNodes: 1, clusterStatuses });
}

/** Returns a Ready condition that has been Unknown for some minutes. */
function pendingFor(minutes: number, reason: string): Condition {
  return { ...condition('Ready', 'Unknown', reason), lastTransitionTime: minutesAgo(minutes) };
}

function progressingMachine(ready: Condition, outcome?: Outcome): Items {
  const machine = object('gpu', { clusterName: 'dev' }, { outcome }, ready);
  return {
    ScheduledMachine: [publish(machine, { severity: 'Progressing', reason: ready.reason })],
  };
}

function withVariable(replicas: number, ...conditions: Condition[]): Items {
  const topology = {
    variables: [{ name: 'schedule', value: {} }],
    workers: { machineDeployments: [{ name: 'md' }] },
  };
  const hours = condition('ReplicasScheduled', 'True', 'InWindow');
  const pool = object('workers', { clusterName: 'dev', replicas }, {}, hours, ...conditions);
  pool.metadata.labels = { 'topology.cluster.x-k8s.io/deployment-name': 'md' };
  return {
    Cluster: [object('dev', { topology }, {})],
    MachineDeployment: [pool],
    ScheduledPool: [],
  };
}

describe('viewFleet', () => {
  it.each<[string, Partial<PoolReport>]>([
    ['Asleep, OK, AtDesiredSize', {}],
    ['Awake, OK, AtDesiredSize', awake],
    ['Awake, OK, AtDesiredSize', { size: '0-10' }],
    ['Starting, Progressing, ScalingUp', starting],
    [
      'Stopping, Progressing, ScalingDown',
      { readyNodes: 1, verdict: { severity: 'Progressing', reason: 'ScalingDown' } },
    ],
    ['Not ready, Problem, NodeMissing', { ...starting, verdict: problem('NodeMissing') }],
    [
      'Asleep, Problem, HostNotDeleted',
      { reason: 'HostNotDeleted', verdict: problem('HostNotDeleted') },
    ],
    ['Asleep, Problem, ExceptionsExpired', { verdict: problem('ExceptionsExpired') }],
    [
      'Awake, Problem, AboveScheduledSize',
      { readyNodes: 3, verdict: problem('AboveScheduledSize') },
    ],
  ])('shows a pool as %s', (expected, report) => {
    expect(summaries(fleet({ dev: report }))).toEqual([expected]);
  });

  it('sorts problems first, and leaves a starting Cluster in place', () => {
    const items = fleet({
      a: {},
      b: starting,
      c: { verdict: { severity: 'Warning' } },
      d: { verdict: problem('NodeMissing') },
    });
    expect(view(items).rows.map(row => row.name)).toEqual(['d', 'c', 'a', 'b']);
  });

  it('counts a pool with two schedules once, and adds ScheduledMachines', () => {
    const items = fleet({ dev: awake });
    const nextChange = '2027-01-11T22:00:00Z';
    const { rows } = view({
      ...items,
      ScheduledPool: [...items.ScheduledPool, ...items.ScheduledPool],
      ScheduledMachine: [gpu({ nextChange, nextSize: '1' })],
    });
    expect(rows).toMatchObject([{ state: 'Awake', nodes: { wanted: 2, ready: 2 } }]);
    const next = nextChangeOf(rows.flatMap(row => [...row.pools, ...row.machines]));
    expect(next).toEqual({ time: nextChange, size: { min: 3, max: 3 } });
  });

  it('reads the verdict on a pool that has only the ClusterClass variable', () => {
    const verdict = condition('ScheduleVerdict', 'False', 'NodeMissing', 'Problem: a: b');
    expect(view(withVariable(2, verdict)).rows).toMatchObject([
      {
        state: 'Not ready',
        verdict: { ...problem('NodeMissing'), message: 'MachineDeployment workers: a: b' },
      },
    ]);
  });

  it.each([
    ['with', { controlPlaneRef: { name: 'dev' } }, { controlPlaneInitialized: true }],
    ['without', {}, { infrastructureProvisioned: true }],
  ])('reports the outage of a Cluster %s a control plane', (_, spec, initialization) => {
    const cluster = object(
      'dev',
      spec,
      { initialization },
      condition('ControlPlaneMachinesReady', 'True', 'NoReplicas'),
      condition('RemoteConnectionProbe', 'False', 'ProbeFailed')
    );
    const items = { ...fleet({ dev: awake }), Cluster: [cluster] };
    expect(summaries(items)).toEqual(['Unknown, Unknown, ClusterUnreachable']);
  });

  it('reports a selector that matches nothing', () => {
    const schedule = nightly({}, { ...problem('PoolNotFound'), message: 'no match' });
    expect(view({ ScheduledPool: [schedule] }).unassigned).toMatchObject([
      { message: 'ScheduledPool team/nightly: no match' },
    ]);
  });

  it('reports the problem of an AetherAddon', () => {
    const ready = condition('Ready', 'False', 'InvalidSelector');
    const addon = publish(object('mesh', {}, {}, ready), problem('InvalidSelector'));
    expect(view({ AetherAddon: [addon] }).unassigned).toMatchObject([
      { severity: 'Problem', message: 'AetherAddon team/mesh: InvalidSelector' },
    ]);
  });

  it('shows a pool as Progressing while the deletion of its ScheduledPool settles', () => {
    const hours = {
      ...condition('ReplicasScheduled', 'True', 'Settling'),
      lastTransitionTime: minutesAgo(600),
    };
    const MachineDeployment = [object('dev', { clusterName: 'dev' }, {}, hours)];
    expect(summaries({ MachineDeployment, ScheduledPool: [] }, afterAllowance)).toEqual([
      'Asleep, Progressing, Settling',
    ]);
  });

  it('blames a gate only on the Cluster that has the problem', () => {
    const clusterStatuses = [
      { name: 'a', verdict: { severity: 'OK' } as const },
      { name: 'b', gatedNodes: 30, verdict: problem('Gated') },
    ];
    const NodeGate = [gate({ clusters: 2, gatedNodes: 30, clusterStatuses }, problem('Gated'))];
    expect(view({ ...fleet({ a: {}, b: {} }), NodeGate }).rows).toMatchObject([
      { name: 'b', gatedNodes: 30, verdict: { severity: 'Problem' } },
      { name: 'a', gatedNodes: 0, verdict: { severity: 'OK' } },
    ]);
  });

  it("uses a gate's own verdict, and no count, for the Clusters that it omits", () => {
    expect(view({ NodeGate: [gate({ clusters: 1 }, problem('Gated'))] }).rows).toMatchObject([
      { gatedNodes: undefined, verdict: { severity: 'Problem' } },
    ]);
  });

  it('passes on the verdict on a Booking until its end', () => {
    const items = {
      Booking: [publish(booking({}), { severity: 'Warning', reason: 'OverriddenOff' })],
    };
    expect(summaries(items)).toEqual(['Asleep, Warning, OverriddenOff']);
    expect(view(items, Date.parse(morning)).rows[0]?.bookings).toEqual([]);
  });
});

describe('viewFleet with more pools than a status can list', () => {
  const status = {
    pools: 4,
    poolStatuses: [{ ...asleep, name: 'a' }],
    omittedPoolGroups: [{ ...asleep, ...starting, names: ['b'] }],
  };
  const items = fleet({ a: {}, b: starting, c: {}, d: starting });

  it("shows Cluster API's counts for the further pools, and says why", () => {
    const overfull = { ...items, ScheduledPool: [nightly(status)] };
    expect(summaries(overfull, afterAllowance)).toEqual([
      'Asleep, OK, AtDesiredSize',
      'Starting, Progressing, ScalingUp',
      'Asleep, OK',
      'Starting, Progressing',
    ]);
    expect(view(overfull).limitations).toEqual([
      expect.stringMatching(/team\/nightly has no room in its status for 2 of its pools.*Split/),
    ]);
  });

  it("shows the ScheduledPool's problem on the further pools that lack Nodes", () => {
    const overfull = { ...items, ScheduledPool: [nightly(status, problem('NodeMissing'))] };
    expect(view(overfull).rows[0]).toMatchObject({ name: 'd', verdict: problem('NodeMissing') });
    expect(view(overfull).unassigned).toMatchObject([problem('NodeMissing')]);
  });
});

describe('viewFleet while the manager is behind', () => {
  const edited = nightly({ poolStatuses: [{ ...asleep, name: 'dev' }], observedGeneration: 0 });
  edited.metadata.creationTimestamp = '2027-01-01T00:00:00Z';
  edited.metadata.managedFields = [
    { time: justNow, fieldsV1: { 'f:spec': {} } },
    { time: morning, fieldsV1: { 'f:status': {} } },
  ];
  const upcoming = condition('Ready', 'False', 'Upcoming');
  const progressing: Verdict = { severity: 'Progressing' };
  const poolStatuses = [{ ...asleep, name: 'dev' }];
  const pending = nightly(
    { poolStatuses, conditions: [pendingFor(20, 'ScalingPending')] },
    progressing
  );
  const hours = {
    ...condition('ReplicasScheduled', 'True', 'OutOfWindow'),
    lastTransitionTime: minutesAgo(600),
  };
  const orphan = object('dev', { clusterName: 'dev' }, {}, hours);

  it.each<[string, Items]>([
    ['a transition', fleet({ dev: { nextChange: justNow } })],
    ['a deadline', fleet({ dev: { outcome: { missingNodes: { count: 2, deadline: justNow } } } })],
    ['an edit', { ScheduledPool: [edited] }],
    ['the loss of a Node', { ScheduledPool: fleet({ dev: awake }).ScheduledPool }],
    ["a ScheduledMachine's transition", { ScheduledMachine: [gpu({ nextChange: justNow })] }],
    ['the creation of a Booking', { Booking: [{ ...booking({}), status: {} }] }],
    ['the start of a Booking', { Booking: [publish(booking({ from: justNow }, upcoming))] }],
    ['the scheduling of a pool', { ScheduledPool: [] }],
    ['a write to a pool without a report', { ScheduledPool: [], MachineDeployment: [orphan] }],
    ['ten minutes at a gate', { NodeGate: [gatedSince(minutesAgo(10), progressing)] }],
    ["20 minutes of a ScheduledPool's progress", { ScheduledPool: [pending] }],
    [
      "20 minutes of a ScheduledMachine's progress",
      progressingMachine(pendingFor(20, 'TaintsNotObserved')),
    ],
  ])('allows one minute after %s', (_, items) => {
    expect(view(items, withinAllowance).rows).toMatchObject([
      { verdict: { severity: 'Progressing', reason: 'StatusPending' } },
    ]);
    const message = expect.stringContaining('Check that the manager is running');
    expect(view(items, afterAllowance).rows).toMatchObject([
      { verdict: { severity: 'Unknown', reason: 'StatusOutOfDate', message } },
    ]);
  });

  it.each<[string, Items]>([
    ['Problem, Gated', { NodeGate: [gatedSince(minutesAgo(60), problem('Gated'))] }],
    ['Progressing, ClusterDeleting', progressingMachine(pendingFor(60, 'ClusterDeleting'))],
    [
      'Progressing, Starting',
      progressingMachine(pendingFor(60, 'Starting'), {
        missingNodes: { count: 1, deadline: morning },
      }),
    ],
  ])('trusts the verdict %s after an hour', (expected, items) => {
    expect(summaries(items)).toEqual([`Asleep, ${expected}`]);
  });

  it('keeps a problem during that minute, and drops the counts after it', () => {
    const items = fleet({
      dev: { ...awake, nextChange: justNow, verdict: problem('VersionSkew') },
    });
    expect(summaries(items, withinAllowance)).toEqual(['Awake, Problem, VersionSkew']);
    expect(summaries(items, afterAllowance)).toEqual(['Unknown, Unknown, StatusOutOfDate']);
  });

  it('trusts the verdict during a pause, but not the counts', () => {
    const conditions = [
      condition('Ready', 'True', 'AtDesiredSize'),
      condition('Paused', 'True', 'Paused'),
    ];
    const items = fleet(
      { dev: { nextChange: justNow, verdict: problem('SchedulePaused') } },
      { conditions }
    );
    expect(summaries(items, afterAllowance)).toEqual(['Paused, Problem, SchedulePaused']);
  });

  it('blames a paused Cluster for an edit that is not applied', () => {
    const items = { Cluster: [object('dev', { paused: true }, {})], ScheduledPool: [edited] };
    expect(summaries(items, afterAllowance)).toEqual(['Unknown, Warning, StatusOutOfDate']);
  });
});

describe('viewFleet without a current verdict', () => {
  const outOfDate = {
    severity: 'Unknown',
    reason: 'StatusOutOfDate',
    message: expect.stringContaining('no current verdict'),
  };

  const overfull = { pools: 2, poolStatuses: [{ ...asleep, name: 'other' }] };

  function withoutVerdict<T extends Resource>(base: T): T {
    return { ...base, status: { ...base.status, verdict: undefined } };
  }

  function withOtherConditions<T extends Resource>(base: T): T {
    const conditions = [condition('Ready', 'False', 'Changed')];
    return { ...base, status: { ...base.status, conditions } };
  }

  describe.each([
    ['is missing', withoutVerdict],
    ['has another basis', withOtherConditions],
  ])('if the verdict %s', (_, spoil) => {
    const ready = condition('Ready', 'True', 'Available');
    const installation = publish(object('dev', { clusterName: 'dev', addonName: 'a' }, {}, ready));
    const ScheduledPool = fleet().ScheduledPool.map(spoil);

    it.each<[string, Items]>([
      ['a pool', { ScheduledPool }],
      ['a pool that the status omits', { ScheduledPool: [spoil(nightly(overfull))] }],
      ['a ScheduledMachine', { ScheduledMachine: [spoil(gpu())] }],
      ['a Booking', { Booking: [spoil(booking({}))] }],
      ['a NodeGate', { NodeGate: [spoil(gatedSince(justNow, problem('Obsolete')))] }],
      ['an AetherInstallation', { AetherInstallation: [spoil(installation)] }],
    ])('shows %s as out of date', (_, items) => {
      expect(view(items).rows).toMatchObject([{ verdict: outOfDate }]);
    });

    it('shows an AetherAddon as out of date', () => {
      const AetherAddon = [spoil(publish(object('mesh', {}, {}, ready)))];
      expect(view({ AetherAddon }).unassigned).toMatchObject([outOfDate]);
    });

    it('shows neither the state nor the sizes of a pool', () => {
      const pools = view({ ScheduledPool }).rows.flatMap(row => row.pools);
      expect(pools).toMatchObject([{ state: 'Unknown' }]);
      expect(nextChangeOf(pools)).toBeUndefined();
      expect(pools[0]?.reports[0]?.bookedSize).toBeUndefined();
    });
  });

  it('ignores the verdict on an earlier generation of a pool', () => {
    const verdict = condition('ScheduleVerdict', 'False', 'NodeMissing', 'Problem: obsolete');
    expect(summaries(withVariable(0, { ...verdict, observedGeneration: 0 }))).toEqual([
      'Asleep, OK',
    ]);
  });

  it("warns of a fault in a pool's conditions", () => {
    const risk = condition('ScheduleAtRisk', 'True', 'PoolTemplateMissing');
    expect(summaries(withVariable(0, risk))).toEqual(['Asleep, Warning, PoolTemplateMissing']);
  });
});
