// The fields of the Kubernetes objects that the plugin reads. docs/reference/api.md describes them.

export type ConditionStatus = 'True' | 'False' | 'Unknown';

export interface Condition {
  type: string;
  status: ConditionStatus;
  reason: string;
  message?: string;
  lastTransitionTime?: string;
  observedGeneration?: number;
}

/** From best to worst. */
export const severities = ['OK', 'Progressing', 'Warning', 'Unknown', 'Problem'] as const;

export interface Verdict {
  severity: (typeof severities)[number];
  reason?: string;
  message?: string;
}

export interface Override {
  state: 'Started' | 'Stopped' | 'Reclaimed';
  until?: string;
  by?: string;
  reason?: string;
}

export interface Resource<Spec = object, Status = object> {
  metadata: {
    namespace: string;
    name: string;
    uid: string;
    resourceVersion: string;
    generation?: number;
    creationTimestamp?: string;
    deletionTimestamp?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    managedFields?: { time?: string; fieldsV1?: Record<string, unknown> }[];
  };
  spec: Spec;
  status?: Partial<Status> & {
    conditions?: Condition[];
    observedGeneration?: number;
    verdict?: Verdict & { basis?: string };
  };
}

export interface Taint {
  key: string;
  value?: string;
  effect: string;
}

interface Deviation {
  count: number;
  deadline: string;
  overdue?: boolean;
}

export interface Outcome {
  wantedNodes?: number;
  missingNodes?: Deviation;
  unwantedHosts?: Deviation;
}

interface Variable {
  name: string;
  value: unknown;
}

interface PoolTopology {
  name: string;
  variables?: { overrides?: Variable[] };
}

export type Cluster = Resource<
  {
    paused?: boolean;
    controlPlaneRef?: { name: string };
    topology?: {
      variables?: Variable[];
      workers?: { machineDeployments?: PoolTopology[]; machinePools?: PoolTopology[] };
    };
  },
  { initialization: { controlPlaneInitialized?: boolean; infrastructureProvisioned?: boolean } }
>;

export const poolKinds = ['MachineDeployment', 'MachinePool'] as const;
export type PoolKind = (typeof poolKinds)[number];

export type Pool = Resource<{ clusterName: string; replicas?: number }, { readyReplicas: number }>;

export type Machine = Resource<
  { taints?: (Taint & { propagation: 'Always' | 'OnInitialization' })[] },
  { nodeRef: { name: string } }
>;

/** Each size is a number of replicas, such as "3", or the bounds of the autoscaler, such as "2-20". */
export interface Sizes {
  size?: string;
  nextSize?: string;
  nextSizeTime?: string;
  bookedSize?: string;
}

/** An entry of poolStatuses or omittedPoolGroups, without the names. */
export interface PoolReport extends Sizes {
  kind: PoolKind;
  wantedNodes: number;
  readyNodes: number;
  nextChange?: string;
  reason: string;
  message?: string;
  outcome?: Outcome;
  verdict?: Verdict;
}

export type ScheduledPool = Resource<
  { clusterName?: string; outside?: object; nodeTaints?: Taint[] },
  {
    pools: number;
    readyNodes: number;
    nextChange: string;
    outcome: Outcome;
    override: Override;
    poolStatuses: (PoolReport & { name: string })[];
    omittedPoolGroups: (PoolReport & { names: string[] })[];
  }
>;

export type ScheduledMachine = Resource<
  { clusterName: string; nodeTaints?: Taint[] },
  {
    nextChange: string;
    nextSize: string;
    override: Override;
    outcome: Outcome;
    machineRef: { name?: string };
    nodeRef: { name: string };
    /** The taints that the manager owns. The Node may lack them, and may have other declared ones. */
    appliedNodeTaints: Taint[];
  }
>;

/** The schedules that a Booking applies to. Without fields, it selects the Cluster's pools. */
export interface BookingTarget {
  scheduledPool?: string;
  scheduledMachine?: string;
}

export type Booking = Resource<
  BookingTarget & {
    clusterName: string;
    from?: string;
    until: string;
    by?: string;
    reason?: string;
  }
>;

export interface GateReport {
  name: string;
  gatedNodes?: number;
  reason?: string;
  since?: string;
  verdict?: Verdict;
}

export type NodeGate = Resource<
  { taint: { key: string }; dryRun?: boolean },
  {
    clusters: number;
    gatedNodes: number;
    clusterStatuses: GateReport[];
    problems: { cluster: string; node?: string; reason: string; message?: string }[];
  }
>;

export type AetherInstallation = Resource<
  { clusterName: string; addonName?: string },
  { agents: { desired?: number; ready?: number } }
>;

export interface Kinds {
  Cluster: Cluster;
  MachineDeployment: Pool;
  MachinePool: Pool;
  Machine: Machine;
  ScheduledPool: ScheduledPool;
  ScheduledMachine: ScheduledMachine;
  Booking: Booking;
  NodeGate: NodeGate;
  AetherAddon: Resource;
  AetherInstallation: AetherInstallation;
}

export type Kind = keyof Kinds;
