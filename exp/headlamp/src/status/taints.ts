import { compact, differenceBy, uniq } from 'lodash';
import type { Cluster, Condition, Machine, Resource, Taint } from '../api/types';
import type { MachineView } from './machines';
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

/** `machines` holds the Machines of the Cluster, or is undefined if they are unknown. */
export function taintsOfMachine(view: MachineView, machines: Machine[] | undefined): Taints {
  const { spec, status } = view.machine;
  const comparison = comparisonOf(view);

  const own = spec.nodeTaints ?? [];
  const others = differenceBy(status?.appliedNodeTaints, own, each => `${each.key}:${each.effect}`);
  // Until the manager updates the Node, it also owns the taints that were removed from the spec.
  const sourceOfOthers = comparison ? 'from its pool or Cluster' : 'applied earlier';

  const machine = machines?.find(each => each.metadata.name === status?.machineRef?.name);
  const propagated = (machine?.spec.taints ?? []).filter(each => each.propagation === 'Always');

  const declared = [
    ...own.map(format),
    ...others.map(taint => `${format(taint)} (${sourceOfOthers})`),
    ...propagated.map(taint => `${format(taint)} (from the Machine's spec.taints)`),
  ];
  return {
    declared,
    applied: declared.length > 0 ? describeNode(view.machine, comparison) : [],
    conflicts: conflictsOf(view.machine),
  };
}

/** Returns the condition NodeTainted if the manager has compared the Node with the current spec. */
function comparisonOf({ machine, state }: MachineView): Condition | undefined {
  const tainted = conditionOf(machine, 'NodeTainted');
  const hasResult = tainted?.status === 'True' || tainted?.reason === 'TaintOwnershipConflict';
  const describesSpec = tainted?.observedGeneration === machine.metadata.generation;
  const mayBeOutdated = state === 'Unknown' || state === 'Paused';
  return hasResult && describesSpec && !mayBeOutdated ? tainted : undefined;
}

function describeNode(machine: MachineView['machine'], comparison?: Condition): string[] {
  const name = machine.status?.nodeRef?.name;
  if (!name) {
    // Without a Node, the condition is Unknown. If it is False, it names a Node without a providerID.
    const tainted = conditionOf(machine, 'NodeTainted');
    const namesUnlinkedNode = tainted?.status === 'False' && tainted.reason === 'NoNodeYet';
    return namesUnlinkedNode ? compact([tainted.message]) : ['No Node'];
  }
  if (!comparison) {
    return [`Not confirmed on Node ${name}`];
  }
  if (comparison.status !== 'True') {
    return [`In conflict on Node ${name}`];
  }
  // The message names exceptions, such as the taints that a control plane Node does not get.
  return compact([`On Node ${name}`, comparison.message]);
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
