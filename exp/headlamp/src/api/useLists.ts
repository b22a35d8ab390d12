import { throttle } from 'lodash';
import { useEffect, useState } from 'react';
import { messageOf, pathOf, statusOf } from './client';
import type { Kind, Kinds } from './types';
import { Watch } from './watch';

/** Events are combined, because hundreds of pools change at once when a window opens. */
const updateIntervalMs = 500;

export interface ListFailure {
  kind: Kind;
  /** Empty for all namespaces. */
  namespace: string;
  cause: string;
  isForbidden: boolean;
}

export interface Lists<K extends Kind> {
  items: { [Listed in K]: Kinds[Listed][] };
  failures: ListFailure[];
  /** The kinds that cannot be watched. */
  polled: K[];
}

interface Source<K extends Kind> {
  kind: K;
  namespace: string;
  watch: Watch<Kinds[K]>;
}

/**
 * Watches kinds in the given namespaces, or in all of them if none is given. It returns undefined
 * until each list has succeeded or failed. `kinds` must be a constant.
 */
export function useLists<K extends Kind>(
  kinds: readonly K[],
  namespaces: string[],
  labelSelector = ''
): Lists<K> | undefined {
  const [lists, setLists] = useState<Lists<K>>();
  const scope = namespaces.join(',');
  useEffect(() => {
    let stopped = false;
    const publish = throttle(() => {
      if (!stopped && sources.every(source => !source.watch.loading)) {
        setLists(snapshot(kinds, sources));
      }
    }, updateIntervalMs);
    const sources: Source<K>[] = kinds.flatMap(kind =>
      scope.split(',').map(namespace => ({
        kind,
        namespace,
        watch: new Watch<Kinds[K]>(pathOf(kind, namespace), labelSelector, publish),
      }))
    );
    return () => {
      stopped = true;
      sources.forEach(source => source.watch.stop());
      setLists(undefined);
    };
  }, [kinds, scope, labelSelector]);
  return lists;
}

function snapshot<K extends Kind>(kinds: readonly K[], sources: Source<K>[]): Lists<K> {
  const watchesOf = (kind: K) =>
    sources.filter(source => source.kind === kind).map(source => source.watch);
  const entries = kinds.map(kind => [
    kind,
    watchesOf(kind).flatMap(watch => [...watch.items.values()]),
  ]);
  return {
    items: Object.fromEntries(entries),
    failures: sources
      .filter(source => source.watch.error)
      .map(({ kind, namespace, watch }) => ({
        kind,
        namespace,
        cause: explain(watch.error, namespace),
        isForbidden: statusOf(watch.error) === 403,
      })),
    polled: kinds.filter(kind => watchesOf(kind).some(watch => watch.polling && !watch.error)),
  };
}

function explain(error: unknown, namespace: string): string {
  switch (statusOf(error)) {
    case 403:
      return namespace
        ? `You may not list them in namespace ${namespace}. Ask an administrator for the verbs list and watch.`
        : 'You may not list them in all namespaces.';
    case 404:
      return 'The CRD is missing. Select the management cluster, or install or upgrade Cluster API and the provider.';
    default:
      return `The request failed: ${messageOf(error)}`;
  }
}
