import type { ScheduledMachine } from '../api/types';
import { type Capacity, stateOf } from './capacity';
import { conditionOf, lookUp } from './health';
import { checkOutdated } from './outdated';

export interface MachineView extends Capacity {
  machine: ScheduledMachine;
}

export function viewMachine(machine: ScheduledMachine, now: number): MachineView {
  const identity = { kind: 'ScheduledMachine', name: machine.metadata.name, machine };
  const outdated = checkOutdated(machine, now, machine.status);
  if (outdated) {
    return { ...identity, state: 'Unknown', finding: outdated };
  }
  const { outcome, nextChange, machineRef } = machine.status ?? {};
  const wanted = outcome?.wantedNodes ?? 0;
  const isReady =
    wanted > 0 ? !outcome?.missingNodes : conditionOf(machine, 'MachineReady')?.status === 'True';
  const nodes = { wanted, ready: isReady ? 1 : 0 };
  const finding = lookUp(machine, now, outcome);
  return {
    ...identity,
    state: stateOf(nodes, finding, machineRef !== undefined),
    nodes,
    nextChange,
    finding,
  };
}
