import { sumBy } from 'lodash';
import type { AetherInstallation, GateReport, NodeGate } from '../api/types';
import { conditionOf, type Finding, lookUp, lookUpReady, worst } from './health';
import { checkOutdated, outdated } from './outdated';

/** The state of a NodeGate in one Cluster. */
export interface GateView {
  kind: 'NodeGate';
  name: string;
  gate: NodeGate;
  /** Absent if there is no current count. */
  gatedNodes?: number;
  finding: Finding;
  /** The messages that the gate lists for this Cluster. */
  problems: string[];
}

export interface AetherView {
  kind: 'AetherInstallation';
  name: string;
  installation: AetherInstallation;
  finding: Finding;
}

/** Returns undefined if the gate does not apply to the Cluster. */
export function viewGate(gate: NodeGate, clusterName: string, now: number): GateView | undefined {
  const { clusterStatuses = [], clusters, gatedNodes, problems: all = [] } = gate.status ?? {};
  const report = clusterStatuses.find(entry => entry.name === clusterName);
  const listsAll = clusterStatuses.length === clusters;
  if (!report && listsAll) {
    return undefined;
  }
  const problems = all
    .filter(problem => problem.cluster === clusterName)
    .map(({ node, reason, message = reason }) => (node ? `Node ${node}: ${message}` : message));
  const identity = { kind: 'NodeGate', name: gate.metadata.name, gate, problems } as const;
  const stale = checkOutdated(gate, now);
  // After a rollback that keeps the CRD, the earlier manager updates only the totals.
  const contradictsTotals =
    listsAll && sumBy(clusterStatuses, entry => entry.gatedNodes ?? 0) !== gatedNodes;
  if (stale || !report || contradictsTotals) {
    return {
      ...identity,
      finding:
        stale ?? outdated('The gate does not report on this Cluster. Run kubectl 5spot status.'),
    };
  }
  const isCounted = !['ClusterUnreachable', 'ClusterNotWatched', 'Syncing'].includes(
    report.reason ?? ''
  );
  return {
    ...identity,
    gatedNodes: isCounted ? report.gatedNodes ?? 0 : undefined,
    finding: lookUpGate(gate, report, problems[0], now),
  };
}

function lookUpGate(
  gate: NodeGate,
  { reason, since }: GateReport,
  message: string | undefined,
  now: number
): Finding {
  const ready = conditionOf(gate, 'Ready');
  if (ready?.reason === 'InvalidSelector') {
    return lookUpReady(ready, now);
  }
  if (!reason) {
    return lookUpReady({ status: 'True', reason: gate.spec.dryRun ? 'DryRun' : 'Active' }, now);
  }
  const lastTransitionTime = ready?.reason === reason ? ready.lastTransitionTime : undefined;
  return worst([
    lookUpReady({ status: 'False', reason, message, lastTransitionTime }, now),
    since
      ? lookUpReady({ status: 'False', reason: 'Gated', message, lastTransitionTime: since }, now)
      : undefined,
  ]);
}

export function viewAether(installation: AetherInstallation, now: number): AetherView {
  const ready = conditionOf(installation, 'Ready');
  // Aether cannot finish starting while its Cluster is asleep.
  const waitsForNodes = ready?.reason === 'Starting' && installation.status?.agents?.desired === 0;
  const finding = waitsForNodes
    ? lookUpReady({ ...ready, lastTransitionTime: undefined }, now)
    : lookUp(installation, now);
  return {
    kind: 'AetherInstallation',
    name: installation.metadata.name,
    installation,
    finding: checkOutdated(installation, now) ?? finding,
  };
}
