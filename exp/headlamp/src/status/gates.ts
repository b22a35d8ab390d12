import type { AetherInstallation, NodeGate, Verdict } from '../api/types';
import {
  type Context,
  dueAfter,
  isFrozen,
  isPaused,
  publishedVerdict,
  readStatus,
} from './current';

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
  const { clusterStatuses = [], clusters, problems: all = [] } = gate.status ?? {};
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
  const overdue = dueAfter(report?.since, gatedLimitMs, context.now);
  const reported = published && (report?.verdict ?? published);
  const admitsDelay = reported?.severity === 'Unknown' || reported?.severity === 'Problem';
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

export function viewAether(installation: AetherInstallation, context: Context): AetherView {
  const { verdict } = readStatus(installation, publishedVerdict(installation), context);
  return { kind: 'AetherInstallation', name: installation.metadata.name, installation, verdict };
}
