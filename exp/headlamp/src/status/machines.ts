import type { ScheduledMachine } from '../api/types';
import { type Capacity, stateOf } from './capacity';
import {
  announcedChanges,
  type Context,
  isFrozen,
  overdueProgress,
  publishedVerdict,
  readStatus,
} from './current';
import { conditionOf } from './verdict';

export interface MachineView extends Capacity {
  machine: ScheduledMachine;
}

export function viewMachine(machine: ScheduledMachine, context: Context): MachineView {
  const { outcome, nextChange, nextSize, override } = machine.status ?? {};
  const published = publishedVerdict(machine);
  const { verdict, isCurrent } = readStatus(machine, published, context, [
    ...announcedChanges({ nextChange, outcome }, context.now),
    ...overdueProgress(machine, context.now),
  ]);
  const view: MachineView = {
    kind: 'ScheduledMachine',
    name: machine.metadata.name,
    machine,
    state: 'Unknown',
    verdict,
    // During a pause, these can name times that have passed.
    hours: isFrozen(machine) ? undefined : conditionOf(machine, 'ScheduleActive'),
    overrides: published && override && !isFrozen(machine) ? [override] : [],
  };
  if (!isCurrent || !conditionOf(machine, 'Ready')) {
    return view;
  }
  if (isFrozen(machine)) {
    return { ...view, state: 'Paused', size: machine.status?.machineRef ? '1' : '0' };
  }
  const wanted = outcome?.wantedNodes ?? 0;
  const isUsable = !outcome?.missingNodes && !conditionOf(machine, 'NodeCordoned');
  const isReady = wanted > 0 ? isUsable : conditionOf(machine, 'MachineReady')?.status === 'True';
  const nodes = { wanted, ready: isReady ? 1 : 0 };
  return {
    ...view,
    state: stateOf(nodes, wanted === 0, verdict),
    nodes,
    size: String(wanted),
    nextSize,
    nextSizeTime: nextChange,
  };
}
