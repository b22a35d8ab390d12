import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { retryMs } from '../api/watch';
import { fleetKinds } from '../status/fleet';
import { booking, condition, fleet, gate, now, object } from '../testing/objects';
import { resetServer, server } from '../testing/server';
import { ClustersPage } from './ClustersPage';

const awake = fleet({ dev: { wantedNodes: 2, readyNodes: 2 } });
const text = () => document.body.textContent;
const advance = (ms = 1000) => act(() => vi.advanceTimersByTimeAsync(ms));

async function open() {
  const page = render(<ClustersPage namespaces={['team']} />);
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

beforeEach(() => {
  vi.useFakeTimers().setSystemTime(now);
  resetServer();
  server.items = fleet();
});

afterEach(cleanup);

describe('ClustersPage', () => {
  it("shows the next change in the viewer's time zone, and follows events", async () => {
    await open();
    expect(text()).toMatch(/Asleep\|OK\|0 of 0\|[^|]*7:00/);
    server.streamOf('scheduledpools')?.send({ type: 'MODIFIED', object: awake.ScheduledPool[0] });
    await advance();
    expect(text()).toContain('Awake|OK|2 of 2');
  });

  it('has one watch for each kind, which follows the namespace filter', async () => {
    const page = await open();
    page.rerender(<ClustersPage namespaces={['other']} />);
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
    ['scheduledpools', 403, /You may not list them in namespace team.*Unknown\|Incomplete/],
    ['bookings', 404, /Cannot read Bookings. The CRD is missing.*Incomplete.*Unknown\|Book/],
    ['nodegates', 502, /The request failed: status 502.*Incomplete.*0 of 0Gated: unknown/],
  ])(
    'reports that listing %s fails with %i, until it works',
    async (resource, status, expected) => {
      server.failures[`GET ${resource}`] = status;
      await open();
      expect(text()).toMatch(expected);
      server.failures = {};
      await advance(retryMs);
      expect(text()).toContain('Asleep|OK');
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
    server.items = fleet({ dev: { nextChange: '2027-01-11T20:00:00Z' } });
    await open();
    expect(text()).toContain('Asleep|OK');
    await advance(90_000);
    expect(text()).toContain('Unknown|StatusOutOfDate');
  });

  it('books the pools by default, but wakes the ScheduledMachine that is asleep', async () => {
    const machine = object(
      'gpu',
      { clusterName: 'dev' },
      {},
      condition('Ready', 'True', 'OutOfWindow')
    );
    server.items = { ...awake, ScheduledMachine: [machine] };
    await open();
    await click('Book');
    expect(screen.getByLabelText<HTMLSelectElement>('Nodes').selectedOptions[0]?.text).toBe(
      'All scheduled pools'
    );
    await click('Back');
    await click('Wake');
    await click('Wake');
    const spec = {
      clusterName: 'dev',
      scheduledMachine: 'gpu',
      by: 'me',
      until: '2027-01-11T22:00:03Z',
    };
    expect(server.writes).toMatchObject([{ method: 'POST', body: { spec } }]);
  });

  it('books a valid period in local time, and keeps the form after a rejection', async () => {
    server.failures['POST bookings'] = 422;
    await open();
    await click('Book');
    enter('From', '2027-07-03T09:00');
    expect(text()).toContain('after From');
    enter('Until', '2027-07-03T17:00');
    await click('Book');
    expect(text()).toContain('The request failed: status 422');
    server.failures = {};
    await click('Book');
    expect(server.writes).toMatchObject([
      { body: { spec: { from: '2027-07-03T07:00:00Z', until: '2027-07-03T15:00:00Z' } } },
    ]);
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
    ['Wake', 'book clusters', 'You may not book dev.'],
    ['Book', 'create bookings', 'You may not create Bookings'],
    ['Cancel', 'delete clusters', 'This Booking belongs to other.'],
  ])('disables %s without the permission to %s', async (label, denied, reason) => {
    server.items.Booking = [booking({ by: 'other' })];
    server.denied.push(denied);
    await open();
    const button = screen.getByText<HTMLButtonElement>(label);
    expect(button.disabled).toBe(true);
    expect(button.closest('[title]')?.getAttribute('title')).toContain(reason);
  });

  it("shows users' text as text", async () => {
    const markup = '<img src="x">';
    server.items.Booking = [booking({ by: markup, reason: markup })];
    await open();
    expect(text()).toContain(markup);
    expect(document.querySelector('img')).toBeNull();
  });

  it('shows the taints, gates and Aether of a Cluster', async () => {
    const nodeTaints = [
      { key: 'a', effect: 'NoSchedule' },
      { key: 'b', value: '1', effect: 'NoExecute' },
    ];
    const conflict = condition(
      'TaintOwnershipConflict',
      'True',
      'TaintOwnershipConflict',
      'b has another owner'
    );
    server.items.ScheduledMachine = [
      object(
        'gpu',
        { clusterName: 'dev', nodeTaints },
        { appliedNodeTaints: nodeTaints.slice(0, 1) },
        conflict
      ),
    ];
    server.items.NodeGate = [
      gate({
        clusters: 1,
        gatedNodes: 1,
        clusterStatuses: [{ name: 'dev', gatedNodes: 1, reason: 'Gated' }],
      }),
    ];
    server.items.AetherInstallation = [
      object(
        'dev',
        { clusterName: 'dev', addonName: 'mesh' },
        { agents: { ready: 1, desired: 2 } },
        condition('Ready', 'False', 'NotReady')
      ),
    ];
    await open();
    await click('dev');
    expect(text()).toContain('a:NoSchedule\nb=1:NoExecute|a:NoSchedule|b has another owner');
    expect(text()).toContain('example.com/cni-not-ready|1|Gated');
    expect(text()).toContain('mesh|1 of 2|NotReady');
  });
});
