import type { Cluster, Pool, PoolKind } from '../api/types';

const topology = {
  MachineDeployment: {
    label: 'topology.cluster.x-k8s.io/deployment-name',
    list: 'machineDeployments',
  },
  MachinePool: { label: 'topology.cluster.x-k8s.io/pool-name', list: 'machinePools' },
} as const;

/** Returns the value that a ClusterClass variable has for a pool, or undefined. */
export function variableOf(
  cluster: Cluster | undefined,
  kind: PoolKind,
  pool: Pool,
  name: string
): unknown {
  const { label, list } = topology[kind];
  const { workers, variables = [] } = cluster?.spec.topology ?? {};
  const entry = workers?.[list]?.find(
    candidate => candidate.name === pool.metadata.labels?.[label]
  );
  if (!entry) {
    return undefined;
  }
  return [...(entry.variables?.overrides ?? []), ...variables].find(
    variable => variable.name === name
  )?.value;
}
