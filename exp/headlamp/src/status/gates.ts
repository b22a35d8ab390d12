import { sumBy } from 'lodash';
import type { AetherInstallation, GateReport, NodeGate, Verdict } from '../api/types';
import {
  type Context,
  dueAfter,
  isFrozen,
  isPaused,
  outOfDate,
  publishedVerdict,
  readStatus,
} from './current';
import { fromConditions, fromFaults, fromReady } from './fallback';
import { conditionOf, healthy, worst } from './verdict';

/** The manager reports a problem if a Node is gated for this long. */
const gatedLimitMs = 10 * 60_000;

/** The state of a NodeGate in one Cluster. */
export interface GateView {
  kind: 'NodeGate';
  name: string;
  gate: NodeGate;
  /** Absent if there is no current count. */
  gatedNodes?: number;
  verdict: Verdict;
  /** The messages that the gate lists for this Cluster. */
  problems: string[];
}

export interface AetherView {
  kind: 'AetherInstallation';
  name: string;
  installation: AetherInstallation;
  verdict: Verdict;
}

/** Returns undefined if the gate does not apply to the Cluster. */
export function viewGate(
  gate: NodeGate,
  clusterName: string,
  context: Context
): GateView | undefined {
  const { clusterStatuses = [], clusters, gatedNodes, problems: all = [] } = gate.status ?? {};
  const report = clusterStatuses.find(entry => entry.name === clusterName);
  const listsAll = clusterStatuses.length === clusters;
  if (!report && listsAll) {
    return undefined;
  }
  const problems = all
    .filter(problem => problem.cluster === clusterName)
    .map(({ node, reason, message = reason }) => (node ? `Node ${node}: ${message}` : message));
  const view = { kind: 'NodeGate', name: gate.metadata.name, gate, problems } as const;
  const published = publishedVerdict(gate);
  // After a rollback that keeps the CRD, the earlier manager updates only the totals.
  const contradictsTotals = sumBy(clusterStatuses, entry => entry.gatedNodes ?? 0) !== gatedNodes;
  if (!published && listsAll && contradictsTotals) {
    const message = 'The manager does not update the status of each Cluster. Upgrade the provider.';
    return { ...view, verdict: outOfDate(message).verdict };
  }
  const overdue = dueAfter(report?.since, gatedLimitMs, context.now);
  const reported = published
    ? report?.verdict ?? published
    : fallBack(gate, report, overdue.length > 0, problems[0]);
  const admitsDelay = reported.severity === 'Unknown' || reported.severity === 'Problem';
  const owed = admitsDelay || isPaused(context.cluster) ? [] : overdue;
  const { verdict, isCurrent } = readStatus(gate, reported, context, owed);
  if (!report || !isCurrent || isFrozen(gate)) {
    return { ...view, verdict };
  }
  const isCounted = !['ClusterUnreachable', 'ClusterNotWatched', 'Syncing'].includes(
    report.reason ?? ''
  );
  return { ...view, verdict, gatedNodes: isCounted ? report.gatedNodes ?? 0 : undefined };
}

function fallBack(
  gate: NodeGate,
  report: GateReport | undefined,
  isOverdue: boolean,
  message?: string
): Verdict {
  if (!report) {
    return fromConditions(gate);
  }
  const { reason } = report;
  const isGated = reason === 'Gated';
  const own = reason && !isGated ? fromReady(gate, { status: 'False', reason, message }) : healthy;
  const wait: Verdict = {
    severity: isOverdue ? 'Problem' : 'Progressing',
    reason: 'Gated',
    message,
  };
  return worst([own, isGated || isOverdue ? wait : undefined, fromFaults(gate)]);
}

export function viewAether(installation: AetherInstallation, context: Context): AetherView {
  const { reason, message } = conditionOf(installation, 'Ready') ?? {};
  // Aether cannot finish starting while its Cluster is asleep.
  const waitsForNodes = reason === 'Starting' && installation.status?.agents?.desired === 0;
  const fallback: Verdict = waitsForNodes
    ? { severity: 'Progressing', reason, message }
    : fromConditions(installation);
  const { verdict } = readStatus(installation, publishedVerdict(installation) ?? fallback, context);
  return { kind: 'AetherInstallation', name: installation.metadata.name, installation, verdict };
}
