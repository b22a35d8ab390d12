import { uniq } from 'lodash';
import type { Cluster, Machine, Resource, ScheduledMachine, Taint } from '../api/types';
import type { PoolView } from './pools';
import { variableOf } from './variables';
import { conditionOf } from './verdict';

export interface Taints {
  declared: string[];
  applied: string[];
  conflicts: string[];
}

const memberLabels = {
  MachineDeployment: 'cluster.x-k8s.io/deployment-name',
  MachinePool: 'cluster.x-k8s.io/pool-name',
};

function format({ key, value, effect }: Taint): string {
  return value ? `${key}=${value}:${effect}` : `${key}:${effect}`;
}

function conflictsOf(object: Resource): string[] {
  const conflict = conditionOf(object, 'TaintOwnershipConflict');
  return conflict?.status === 'True' ? [conflict.message ?? conflict.reason] : [];
}

export function taintsOfMachine(machine: ScheduledMachine): Taints {
  return {
    declared: (machine.spec.nodeTaints ?? []).map(format),
    applied: (machine.status?.appliedNodeTaints ?? []).map(format),
    conflicts: conflictsOf(machine),
  };
}

/** `machines` holds the Machines of the Cluster, or is undefined if they are unknown. */
export function taintsOfPool(
  view: PoolView,
  cluster: Cluster | undefined,
  machines: Machine[] | undefined
): Taints {
  const variable = variableOf(cluster, view.kind, view.pool, 'nodeTaints');
  // A ClusterClass can define an unrelated variable with this name.
  const ofVariable: Taint[] = Array.isArray(variable) ? variable.filter(entry => entry?.key) : [];
  const ofSchedules = view.reports.flatMap(report => report.schedule.spec.nodeTaints ?? []);
  const declared = uniq([...ofSchedules, ...ofVariable].map(format));
  if (declared.length === 0) {
    return { declared, applied: [], conflicts: [] };
  }
  if (!machines) {
    return { declared, applied: ['Unknown'], conflicts: ['Unknown'] };
  }
  const members = machines.filter(
    machine =>
      machine.metadata.labels?.[memberLabels[view.kind]] === view.name && machine.status?.nodeRef
  );
  const tainted = members.filter(machine => conditionOf(machine, 'NodeTainted')?.status === 'True');
  const { reason, message = reason ?? '' } = view.reports[0] ?? view.verdict;
  const isPending = view.state === 'Unknown' || reason === 'TaintsNotObserved';
  const conflicts = uniq(members.flatMap(conflictsOf));
  const schedulesConflict = conflicts.length === 0 && reason === 'TaintOwnershipConflict';
  const count = members.length > 0 ? `On ${tainted.length} of ${members.length} Nodes` : 'No Nodes';
  if (schedulesConflict) {
    return {
      declared,
      applied: [count, '(at most one of the conflicting values)'],
      conflicts: [message],
    };
  }
  return { declared, applied: [isPending ? 'Unknown' : count], conflicts };
}
