import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { PoolReport, ScheduledMachine } from '../api/types';
import { retryMs } from '../api/watch';
import { fleetKinds } from '../status/fleet';
import { conditionOf } from '../status/verdict';
import {
  asleep,
  awake as running,
  booking,
  condition,
  fleet,
  gate,
  gpu,
  morning,
  nightly,
  now,
  object,
  officeHours,
  publish,
} from '../testing/objects';
import { loadRecordedHost } from '../testing/recording';
import { resetServer, server } from '../testing/server';
import { ClustersPage } from './ClustersPage';

const awake = fleet({ dev: running });
const button = 'Wake or book';
const selectNamespace = vi.fn();
const text = () => document.body.textContent?.replace(/\u00a0/g, ' ');
const dialogText = () => screen.getByRole('dialog').textContent;
const advance = (ms = 1000) => act(() => vi.advanceTimersByTimeAsync(ms));

async function open(namespaces = ['team']) {
  const page = render(<ClustersPage namespaces={namespaces} onSelectNamespace={selectNamespace} />);
  await advance();
  return page;
}

async function click(label: string) {
  const scope = screen.queryByRole('dialog') ?? document.body;
  fireEvent.click(within(scope).getByText(label, { selector: 'button' }));
  await advance();
}

function enter(label: string, value: string) {
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
}

/** Gives the pool of the Cluster the ClusterClass variable named schedule. */
function setVariable(value: object) {
  const topology = {
    variables: [{ name: 'schedule', value }],
    workers: { machineDeployments: [{ name: 'md' }] },
  };
  server.items.Cluster = [object('dev', { topology }, {})];
  for (const pool of server.items.MachineDeployment ?? []) {
    pool.metadata.labels = { 'topology.cluster.x-k8s.io/deployment-name': 'md' };
  }
}

beforeEach(() => {
  vi.useFakeTimers().setSystemTime(now);
  resetServer();
  server.items = fleet();
});

afterEach(cleanup);

describe('ClustersPage', () => {
  it("shows the next change in the viewer's time zone, and follows events", async () => {
    await open();
    expect(text()).toContain('AsleepOK2 Nodes on Tue 7:00 AMOutside its hours');
    server
      .streamOf('machinedeployments')
      ?.send({ type: 'MODIFIED', object: awake.MachineDeployment[0] });
    server.streamOf('scheduledpools')?.send({ type: 'MODIFIED', object: awake.ScheduledPool[0] });
    await advance();
    expect(text()).toContain('Awake, 2 of 2 NodesOK0 Nodes on Tue 7:00 AM');
  });

  it('has one watch for each kind, which follows the namespace filter', async () => {
    const page = await open();
    page.rerender(<ClustersPage namespaces={['other']} onSelectNamespace={selectNamespace} />);
    await advance();
    expect([...server.streams].map(stream => stream.path)).toEqual(
      fleetKinds.map(() => expect.stringContaining('/namespaces/other/'))
    );
    page.unmount();
    expect(server.streams.size).toBe(0);
  });

  it('reports a watch that fails, and catches up', async () => {
    await open();
    server.streamOf('scheduledpools')?.close();
    server.items = awake;
    await advance(retryMs + 1000);
    expect(text()).toMatch(/Cannot watch ScheduledPools.*Awake/);
    await advance(retryMs);
    expect(text()).not.toContain('Cannot watch');
  });

  it.each([
    ['scheduledpools', 403, /You may not list them in namespace team.*UnknownUnknownCannot read/],
    [
      'bookings',
      404,
      /Cannot read Bookings. The CRD is missing.*AsleepUnknown.*Bookings are unknown/,
    ],
    ['aetheraddons', 403, /Cannot read AetherAddons.*AsleepOK/],
    ['nodegates', 502, /The request failed: status 502.*gated Nodes unknownUnknown/],
  ])(
    'reports that listing %s fails with %i, until it works',
    async (resource, status, expected) => {
      server.failures[`GET ${resource}`] = status;
      await open();
      expect(text()).toMatch(expected);
      server.failures = {};
      await advance(retryMs);
      expect(text()).toContain('AsleepOK');
    }
  );

  it('does not call a forbidden fleet empty', async () => {
    server.items = {};
    server.failures['GET clusters'] = 403;
    await open();
    expect(text()).toContain('Cannot read Clusters');
    expect(text()).not.toContain('no Clusters');
  });

  it('notices without an event that the status is outdated', async () => {
    server.items = fleet({ dev: { nextChange: '2027-01-11T20:00:05Z' } });
    await open();
    expect(text()).toContain('AsleepOK');
    await advance(90_000);
    expect(text()).toContain('A change was due at 9:00 PM. Check that the manager is running.');
  });

  it('asks for the namespace of a user who may not list all of them', async () => {
    server.failures['GET clusters'] = 403;
    await open([]);
    expect(text()).not.toContain('Cannot read');
    enter('Your namespace', 'Team 1');
    expect(text()).toContain('lower-case letters');
    await click('Show Clusters');
    enter('Your namespace', ' team-1 ');
    await click('Show Clusters');
    expect(selectNamespace.mock.calls).toEqual([['team-1']]);
  });

  it('shows a stop in the row, and warns of it unless the Booking starts after it', async () => {
    const override = {
      state: 'Stopped',
      by: 'anna',
      until: '2027-01-11T22:30:00Z',
      reason: 'Change freeze',
    } as const;
    server.items = fleet({ dev: {} }, { override });
    await open();
    expect(text()).toContain('Stopped by anna until 11:30 PM: Change freeze');
    await click(button);
    expect(dialogText()).toContain(
      'The Booking cannot start MachineDeployment dev. Stopped by anna'
    );
    expect(dialogText()).not.toContain('Adds');
    enter('Start', 'later');
    enter('From', '2027-01-11T23:30');
    expect(dialogText()).toContain('Runs MachineDeployment dev with 2 Machines.');
    expect(dialogText()).not.toContain('Stopped');
  });

  it.each<[string, Partial<PoolReport>]>([
    ['Adds 2 Machines to MachineDeployment dev.', {}],
    ['Adds 3 Machines to', { wantedNodes: 1, readyNodes: 1, size: '1', bookedSize: '4' }],
    [
      'Adds 1 Machine to MachineDeployment dev. The autoscaler may scale it up to 9.',
      { bookedSize: '1-9' },
    ],
    ['Adds no Machine to MachineDeployment dev now', running],
    [
      'MachineDeployment dev: The host remains',
      { verdict: { severity: 'Problem', message: 'The host remains' } },
    ],
  ])('says in the dialog: %s', async (expected, report) => {
    server.items = fleet({ dev: report });
    await open();
    await click(button);
    expect(dialogText()).toContain(expected);
  });

  it.each([
    ['KillSwitch', undefined, 'The Booking cannot start ScheduledMachine gpu. The cause'],
    ['Disabled', undefined, 'The Booking cannot start ScheduledMachine gpu. The cause'],
    ['StoppedWhileDisabled', {}, 'The Booking cannot start ScheduledMachine gpu. The cause'],
    ['Reclaimed', undefined, 'The Booking cannot start ScheduledMachine gpu. The cause'],
    ['Disabled', {}, 'Adds no Machine to ScheduledMachine gpu'],
  ])(
    'adds no Machine for the reason %s and the machineRef %j',
    async (reason, machineRef, expected) => {
      const conditions = [
        condition('Ready', 'True', reason),
        condition('ScheduleActive', 'False', reason, 'The cause'),
      ];
      server.items.ScheduledMachine = [gpu({ conditions, machineRef })];
      await open();
      await click(button);
      enter('Nodes', 'ScheduledMachine gpu');
      expect(dialogText()).toContain(expected);
      expect(dialogText()).not.toContain('Adds 1');
    }
  );

  it('adds the Machines of the schedules that are neither stopped nor disabled', async () => {
    const poolStatuses = [{ ...asleep, name: 'dev', bookedSize: '5' }];
    const stopped = nightly({ poolStatuses, override: { state: 'Stopped', by: 'anna' } });
    stopped.metadata.name = 'large';
    stopped.metadata.uid = 'large';
    server.items.ScheduledPool?.push(stopped);
    setVariable({ enabled: false, replicas: { inside: 9 } });
    await open();
    await click(button);
    expect(dialogText()).toContain('Adds 2 Machines');
    expect(dialogText()).not.toContain('cannot start');
    enter('Nodes', 'ScheduledPool large');
    expect(dialogText()).toContain('cannot start MachineDeployment dev. Stopped by anna');
  });

  it('shows the hours of a pool without sizes in local time, next to a ScheduledMachine', async () => {
    const message = 'Inactive until Tue 2027-01-12 06:00 UTC (Etc/UTC): outside windows[0]';
    const hours = condition('ReplicasScheduled', 'True', 'OutOfWindow', message);
    server.items.MachineDeployment = [object('dev', { clusterName: 'dev' }, {}, hours)];
    server.items.ScheduledPool = [];
    server.items.ScheduledMachine = [gpu({ nextChange: '2027-01-13T06:00:00Z', nextSize: '1' })];
    setVariable({});
    await open();
    expect(text()).toContain('ScheduledMachine gpu: 1 Node on Wed 7:00 AM');
    expect(text()).toContain('MachineDeployment dev: Inactive until Tue 7:00 AM: outside');
  });

  it('rejects a start in the past, but accepts the current minute', async () => {
    await open();
    await click(button);
    enter('Start', 'later');
    enter('From', '2027-01-11T20:58');
    expect(dialogText()).toContain('Enter a time in the future, or start now.');
    await click('Book');
    expect(server.writes).toEqual([]);
    enter('From', '2027-01-11T21:00');
    await click('Book');
    expect(server.writes).toHaveLength(1);
  });

  it.each([
    ['Extend', { scheduledMachine: 'gpu' }, 'me, for ScheduledMachine gpu, until'],
    ['Cancel', { scheduledPool: 'nightly' }, 'me, for ScheduledPool nightly, until'],
  ])("names a Booking's target in the row and in %s", async (label, target, expected) => {
    server.items.Booking = [booking(target)];
    await open();
    expect(text()).toContain(expected);
    await click(label);
    expect(dialogText()).toContain(expected);
  });

  it('preselects the pools even if they run, and books a ScheduledMachine only on request', async () => {
    server.items = { ...awake, ScheduledMachine: [gpu()] };
    await open();
    await click(button);
    await click('Wake now');
    await click(button);
    enter('Nodes', 'ScheduledMachine gpu');
    expect(dialogText()).toContain('Adds 1 Machine to ScheduledMachine gpu.');
    await click('Wake now');
    const spec = { clusterName: 'dev', by: 'me' };
    expect(server.writes.map(write => write.body)).toEqual([
      expect.objectContaining({ spec: { ...spec, until: '2027-01-11T22:00:01Z' } }),
      expect.objectContaining({
        spec: { ...spec, until: '2027-01-11T22:00:03Z', scheduledMachine: 'gpu' },
      }),
    ]);
  });

  it('books a valid period in local time, and keeps the form after a rejection', async () => {
    server.failures['POST bookings'] = 422;
    await open();
    await click(button);
    enter('Start', 'later');
    enter('From', '2027-07-03T09:00');
    enter('Keep awake for', '0');
    expect(text()).toContain('after the start');
    enter('Until', '2027-07-03T17:00');
    await click('Book');
    expect(text()).toContain('The request failed: status 422');
    server.failures = {};
    await click('Book');
    expect(server.writes).toMatchObject([
      { body: { spec: { from: '2027-07-03T07:00:00Z', until: '2027-07-03T15:00:00Z' } } },
    ]);
  });

  it('shows the shutdown notice of a Booking that is Ready', async () => {
    const notice =
      'MachineDeployment dev: The shutdown notice has begun at Mon 2027-01-11 19:45 UTC';
    server.items.Booking = [publish(booking({}, condition('Ready', 'True', 'NodesReady', notice)))];
    await open();
    expect(text()).toContain('The shutdown notice has begun at 8:45 PM');
    expect(text()).not.toContain('NodesReady');
  });

  it("extends and cancels the user's Booking", async () => {
    server.items.Booking = [booking({})];
    await open();
    for (const label of ['Extend', 'Extend', 'Cancel', 'Cancel Booking']) {
      await click(label);
    }
    expect(server.writes).toMatchObject([
      {
        method: 'PATCH',
        body: { metadata: { resourceVersion: '1' }, spec: { until: '2027-01-12T07:00:00Z' } },
      },
      { method: 'DELETE', body: { preconditions: { uid: 'late' } } },
    ]);
  });

  it.each([
    ['extends a Booking after a write of its status', morning, 'late', 1, ''],
    [
      'does not shorten a Booking that has just been extended',
      '2027-01-12T12:00:00Z',
      'late',
      0,
      '',
    ],
    ['does not extend a new Booking of the same name', morning, 'new', 0, 'was replaced'],
  ])('%s', async (_, until, uid, writes, failure) => {
    server.items.Booking = [booking({})];
    await open();
    await click('Extend');
    const changed = booking({ until });
    changed.metadata.uid = uid;
    changed.metadata.resourceVersion = '2';
    server.items.Booking = [changed];
    await click('Extend');
    const patch = { metadata: { resourceVersion: '2' }, spec: { until: '2027-01-12T07:00:00Z' } };
    expect(server.writes).toMatchObject(Array(writes).fill({ body: patch }));
    expect(screen.queryByRole('alert')?.textContent ?? '').toMatch(failure || /^$/);
  });

  it.each([
    [button, 'book clusters', 'You may not book dev.'],
    [button, 'create bookings', 'You may not create Bookings'],
    ['Cancel', 'delete clusters', 'This Booking belongs to other.'],
  ])('disables %s without the permission to %s', async (label, denied, reason) => {
    server.items.Booking = [booking({ by: 'other' })];
    server.denied.push(denied);
    await open();
    const element = screen.getByText<HTMLButtonElement>(label);
    expect(element.disabled).toBe(true);
    expect(element.closest('[title]')?.getAttribute('title')).toContain(reason);
  });

  it.each(['dev', button])(
    'shows the text of users and providers as text, also after a click on %s',
    async label => {
      const markup = (source: string) => `<img src="x"><a href="x">${source}</a> [link](x)`;
      const verdict = { severity: 'Problem', message: markup('provider') } as const;
      const override = { state: 'Stopped', by: 'anna', reason: markup('stop') } as const;
      server.items = fleet({ dev: { verdict } }, { override });
      server.items.Booking = [booking({ by: markup('user'), reason: markup('reason') })];
      await open();
      for (const source of ['provider', 'stop', 'user', 'reason']) {
        expect(text()).toContain(markup(source));
      }
      await click(label);
      expect(dialogText()).toContain(markup('provider'));
      expect(document.querySelector('img, [href="x"]')).toBeNull();
    }
  );

  it('keeps the lines of a message in a row, an alert and a form', async () => {
    const verdict = { severity: 'Problem', message: 'First line\nSecond line' } as const;
    server.items = { ...fleet({ dev: { verdict } }), NodeGate: [gate({}, verdict)] };
    await open();
    await click(button);

    const styles = screen
      .getAllByText(/First line/)
      .map(element => getComputedStyle(element.closest('[role=alert]') ?? element).whiteSpace);
    // The form warns of both the pool and the gate.
    expect(styles).toEqual(Array(4).fill('pre-line'));
  });

  it('shows the hours in the details, and links to the objects', async () => {
    await open();
    await click('dev');
    expect(dialogText()).toContain(officeHours);
    expect(screen.getAllByRole('link').map(link => link.getAttribute('href'))).toEqual([
      'clusters.cluster.x-k8s.io/team/dev',
      'machinedeployments.cluster.x-k8s.io/team/dev',
      'scheduledpools.5spot.finos.org/team/nightly',
    ]);
  });

  it('names the objects without links if Headlamp cannot show them to the user', async () => {
    server.denied.push('get customresourcedefinitions');
    await open();
    await click('dev');
    expect(dialogText()).toContain('ScheduledPool nightly');
    expect(screen.queryByRole('link')).toBeNull();
  });

  it('does not link to an object that the user may only list', async () => {
    server.denied.push('get scheduledpools');
    await open();
    await click('dev');
    expect(screen.getAllByRole('link').map(link => link.textContent)).toEqual([
      'Cluster dev',
      'MachineDeployment dev',
    ]);
  });

  it('counts the hosts that need attention, and lists them first', async () => {
    const ready = condition('Ready', 'True', 'OutOfWindow');
    const spec = { clusterName: 'dev' };
    const host = (name: string) =>
      object(name, spec, { nextChange: morning, nextSize: '1' }, ready);
    const failed = {
      severity: 'Warning',
      reason: 'LastWindowFailed',
      message: 'No route',
    } as const;
    const frozen = [
      condition('Paused', 'True', 'Paused'),
      condition('ScheduleActive', 'True', 'InWindow', 'Active until'),
    ];
    const delayed = { severity: 'Problem', reason: 'SchedulePaused', message: 'By anna' } as const;
    server.items.ScheduledMachine = [
      publish(host('a')),
      publish(host('b'), failed),
      publish(host('c'), failed),
      publish(object('d', spec, { machineRef: {} }, ready, ...frozen), delayed),
    ];
    await open();
    expect(text()).toContain(
      'Asleep, 1 pausedProblem3 need attention: 1 SchedulePaused, 2 LastWindowFailed'
    );
    expect(text()).toContain('d: By anna6 Nodes on Tue 7:00 AMOutside its hours');

    await click('dev');
    expect(dialogText()).toMatch(
      /dPausedProblemBy anna.*bAsleepWarningNo route.*cAsleep.*aAsleepOK.*MachineDeployment/
    );
    await click('d');
    expect(dialogText()).not.toContain('Active until');
  });

  it('shows the gates and Aether of a Cluster', async () => {
    server.items.NodeGate = [
      gate({
        clusters: 1,
        gatedNodes: 1,
        clusterStatuses: [{ name: 'dev', gatedNodes: 1, verdict: { severity: 'Progressing' } }],
      }),
    ];
    const installation = object(
      'dev',
      { clusterName: 'dev', addonName: 'mesh' },
      { agents: { ready: 1, desired: 2 } },
      condition('Ready', 'False', 'NotReady')
    );
    server.items.AetherInstallation = [
      publish(installation, {
        severity: 'Warning',
        reason: 'NotReady',
        message: 'An agent is down',
      }),
    ];
    await open();
    await click('dev');
    expect(text()).toContain('example.com/cni-not-readyGated Nodes1StatusProgressing');
    expect(text()).toContain('meshReady agents1 of 2StatusWarningAn agent is down (NotReady)');
  });
});

describe('ClustersPage with a host that the real manager wrote', () => {
  const batch = 'workload=batch:NoSchedule';

  /** Opens the card of a host, and returns its lines by their label. */
  async function openCard({ metadata, spec }: ScheduledMachine): Promise<Record<string, string>> {
    await open([metadata.namespace]);
    await click(spec.clusterName);
    await click(metadata.name);

    const labels = [...screen.getByLabelText('ScheduledMachines').querySelectorAll('dt')];
    return Object.fromEntries(labels.map(dt => [dt.textContent, dt.nextSibling?.textContent]));
  }

  it("lists all taints of a follower's Node with their sources", async () => {
    const card = await openCard(loadRecordedHost('pc-follower'));
    expect(card.Taints?.split('\n')).toEqual([
      batch,
      'team=ml:NoSchedule (from its pool or Cluster)',
      "nvidia.com/gpu:NoSchedule (from the Machine's spec.taints)",
    ]);
    expect(card.Applied).toBe('On Node pc-follower');
  });

  it.each([
    ['pc-bootstrap', batch, 'On Node pc-bootstrap'],
    ['pc-asleep', batch, 'No Node'],
    ['pc-paused', batch, 'Not confirmed on Node pc-paused'],
    ['pc-undeleted', `${batch} (applied earlier)`, 'Not confirmed on Node pc-undeleted'],
  ])('shows the taint of %s as %s, %s', async (name, Taints, Applied) => {
    expect(await openCard(loadRecordedHost(name))).toMatchObject({ Taints, Applied });
  });

  it.each([
    ['pc-changed', 'changed it from "batch" to "web"'],
    ['pc-stripped', 'keeps removing the taint workload:NoSchedule'],
  ])('does not call the taint of %s applied, and shows its conflict once', async (name, cause) => {
    const card = await openCard(loadRecordedHost(name));
    expect(card).toMatchObject({ Taints: batch, Applied: `In conflict on Node ${name}` });
    expect(card.Status).toContain(cause);
    expect(card.Conflicts).toBeUndefined();
  });

  it('keeps a conflict if the status has another message', async () => {
    const host = loadRecordedHost('pc-changed');
    host.metadata.generation = 2;
    vi.setSystemTime(Date.now() + 120_000);

    const card = await openCard(host);
    expect(card.Status).toContain('Check that the manager is running');
    expect(card.Applied).toBe('Not confirmed on Node pc-changed');
    expect(card.Conflicts).toContain('changed it from "batch" to "web"');
  });

  it('names a Node that has joined without a providerID', async () => {
    const host = loadRecordedHost('pc-asleep');
    const message = 'Node pc-asleep has no providerID';
    Object.assign(conditionOf(host, 'NodeTainted') ?? {}, { status: 'False', message });
    expect((await openCard(host)).Applied).toBe(message);
  });

  it('shows the exceptions in the message of NodeTainted', async () => {
    const host = loadRecordedHost('pc-bootstrap');
    Object.assign(conditionOf(host, 'NodeTainted') ?? {}, { message: 'Skipped: a:NoExecute' });
    expect((await openCard(host)).Applied).toBe('On Node pc-bootstrap\nSkipped: a:NoExecute');
  });

  it.each([
    ['pc-cordoned', /Progressing.*is cordoned/s],
    ['pc-undeleted', /Progressing.*the host is locked/s],
  ])('explains the progress of %s in its row and for its Cluster', async (name, expected) => {
    const { metadata, spec } = loadRecordedHost(name);
    await open([metadata.namespace]);
    expect(text()).toMatch(expected);

    await click(spec.clusterName);
    expect(screen.getByText(name).closest('tr')?.textContent).toMatch(expected);
    expect(screen.getByRole('dialog').querySelector('section')?.textContent).toMatch(expected);
  });
});
