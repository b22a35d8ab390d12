import { ApiProxy } from '@kinvolk/headlamp-plugin/lib';
import type { Kind } from './types';

export const clusterApiGroup = 'cluster.x-k8s.io';
export const providerGroup = '5spot.finos.org';
export const providerVersion = `${providerGroup}/v1alpha1`;

const clusterApiKinds: Kind[] = ['Cluster', 'MachineDeployment', 'MachinePool', 'Machine'];

export const groupOf = (kind: Kind) =>
  clusterApiKinds.includes(kind) ? clusterApiGroup : providerGroup;
export const resourceOf = (kind: Kind) => `${kind.toLowerCase()}s`;

/** Returns the name of the CustomResourceDefinition. */
export function definitionOf(kind: Kind): string {
  return `${resourceOf(kind)}.${groupOf(kind)}`;
}

/** Returns the path of a collection. An empty namespace stands for all namespaces. */
export function pathOf(kind: Kind, namespace: string): string {
  const version = clusterApiKinds.includes(kind) ? `${clusterApiGroup}/v1beta2` : providerVersion;
  const scope = namespace && `/namespaces/${encodeURIComponent(namespace)}`;
  return `/apis/${version}${scope}/${resourceOf(kind)}`;
}

/** Sends a request to Headlamp's current cluster, as the signed-in user. */
export function send<T>(
  method: 'GET' | 'POST' | 'PATCH' | 'DELETE',
  path: string,
  body?: object
): Promise<T> {
  const contentType = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  return ApiProxy.request(path, {
    method,
    body: body && JSON.stringify(body),
    headers: { Accept: 'application/json', 'Content-Type': contentType },
  });
}

export function messageOf(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  // The names of an admission policy, its binding and the rejected object would bury the remedy.
  return message
    .replace(/^.*? denied request: /, '')
    .replace(/^.*? is invalid: (\S+: )Invalid value: /, '$1');
}

/** Returns the HTTP status of a failed request. */
export function statusOf(error: unknown): unknown {
  return error instanceof Error && 'status' in error ? error.status : undefined;
}
