import { partition, sumBy } from 'lodash';
import type { Condition, Kind, Override, Sizes, Verdict } from '../api/types';

export interface Nodes {
  wanted: number;
  ready: number;
}

export type State =
  | 'Awake'
  | 'Asleep'
  | 'Partly asleep'
  | 'Starting'
  | 'Stopping'
  | 'Not ready'
  | 'Paused'
  | 'No schedule'
  | 'Unknown';

/** The state of a pool or a ScheduledMachine. It has only those sizes that are current. */
export interface Capacity extends Omit<Sizes, 'bookedSize'> {
  kind: Kind;
  name: string;
  state: State;
  /** Absent if there is no current count. */
  nodes?: Nodes;
  verdict: Verdict;
  /** The condition that describes the hours, and why they apply or do not. */
  hours?: Condition;
  overrides: Override[];
}

/** Names the state. `sleeps` is true if the schedules allow no Node now. */
export function stateOf(nodes: Nodes, sleeps: boolean, verdict: Verdict): State {
  const isChanging = verdict.severity === 'Progressing';
  if (nodes.ready < nodes.wanted) {
    return isChanging ? 'Starting' : 'Not ready';
  }
  if (!sleeps) {
    return 'Awake';
  }
  if (nodes.ready === 0) {
    return 'Asleep';
  }
  return isChanging ? 'Stopping' : 'Awake';
}

export function isScheduled(capacity: Capacity): boolean {
  return capacity.state !== 'No schedule';
}

export interface Total extends Pick<Capacity, 'state' | 'nodes'> {
  /** The number of members that the state and the Nodes leave out, because their counts are frozen. */
  paused?: number;
}

/** Adds up the scheduled capacity of a Cluster. */
export function totalOf(all: Capacity[]): Total {
  const [paused, scheduled] = partition(all.filter(isScheduled), { state: 'Paused' });
  const states = new Set(scheduled.map(capacity => capacity.state));
  if (states.size === 0) {
    return { state: paused.length > 0 ? 'Paused' : 'No schedule' };
  }
  if (states.has('Unknown')) {
    return { state: 'Unknown' };
  }
  // A ScheduledMachine that is off does not count, because many run only on demand.
  const hasSleepingPool = scheduled.some(
    ({ kind, state }) => kind !== 'ScheduledMachine' && state === 'Asleep'
  );
  if (states.has('Awake') && hasSleepingPool) {
    states.add('Partly asleep');
  }
  const precedence: State[] = ['Not ready', 'Starting', 'Stopping', 'Partly asleep', 'Awake'];
  const nodes = scheduled.flatMap(capacity => capacity.nodes ?? []);
  return {
    state: precedence.find(state => states.has(state)) ?? 'Asleep',
    nodes: { wanted: sumBy(nodes, 'wanted'), ready: sumBy(nodes, 'ready') },
    paused: paused.length,
  };
}
