import { sumBy } from 'lodash';
import type { Finding } from './health';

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
  | 'No schedule'
  | 'Unknown';

/** The state of a pool or a ScheduledMachine. */
export interface Capacity {
  kind: string;
  name: string;
  state: State;
  /** Absent if there is no current count. */
  nodes?: Nodes;
  nextChange?: string;
  finding: Finding;
}

/** Names the state for the counts that the manager reports. */
export function stateOf(nodes: Nodes, finding: Finding, hasHosts: boolean): State {
  if (nodes.ready < nodes.wanted) {
    return finding.health === 'Problem' ? 'Not ready' : 'Starting';
  }
  if (nodes.wanted > 0) {
    return 'Awake';
  }
  if (!hasHosts) {
    return 'Asleep';
  }
  return finding.health === 'Progressing' ? 'Stopping' : 'Awake';
}

export type Total = Pick<Capacity, 'state' | 'nodes' | 'nextChange'>;

/** Adds up the scheduled capacity of a Cluster. */
export function totalOf(all: Capacity[]): Total {
  const scheduled = all.filter(capacity => capacity.state !== 'No schedule');
  const states = new Set(scheduled.map(capacity => capacity.state));
  if (states.size === 0) {
    return { state: 'No schedule' };
  }
  if (states.has('Unknown')) {
    return { state: 'Unknown' };
  }
  if (states.has('Awake') && states.has('Asleep')) {
    states.add('Partly asleep');
  }
  const precedence: State[] = ['Not ready', 'Starting', 'Stopping', 'Partly asleep', 'Awake'];
  const nodes = scheduled.flatMap(capacity => capacity.nodes ?? []);
  return {
    state: precedence.find(state => states.has(state)) ?? 'Asleep',
    nodes: { wanted: sumBy(nodes, 'wanted'), ready: sumBy(nodes, 'ready') },
    nextChange: scheduled.flatMap(capacity => capacity.nextChange ?? []).sort()[0],
  };
}
