import { memoize } from 'lodash';
import { clusterApiGroup, definitionOf, groupOf, providerGroup, resourceOf, send } from './client';
import type { Booking, Kind } from './types';

export type Action =
  | { verb: 'create'; namespace: string; clusterName: string }
  | {
      verb: 'patch' | 'delete';
      namespace: string;
      clusterName: string;
      name: string;
      holder?: string;
    };

export function changeOf(verb: 'patch' | 'delete', { metadata, spec }: Booking): Action {
  return {
    verb,
    namespace: metadata.namespace,
    name: metadata.name,
    clusterName: spec.clusterName,
    holder: spec.by,
  };
}

export async function readUserName(): Promise<string> {
  const review = await send<{ status: { userInfo: { username: string } } }>(
    'POST',
    '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    {}
  );
  return review.status.userInfo.username;
}

async function isAllowed(resourceAttributes: Record<string, string | undefined>): Promise<boolean> {
  const review = await send<{ status: { allowed: boolean } }>(
    'POST',
    '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    { spec: { resourceAttributes } }
  );
  return review.status.allowed;
}

/** Predicts the result of RBAC and of config/admission/bookings.yaml. It sends each query once. */
export class Permissions {
  private readonly userName = memoize(readUserName);
  private readonly may = memoize(isAllowed, attributes => JSON.stringify(attributes));

  /** Headlamp's page of a custom resource reads its CustomResourceDefinition, and then the object. */
  async mayOpen(kind: Kind, namespace: string, name: string): Promise<boolean> {
    const definition = {
      group: 'apiextensions.k8s.io',
      resource: 'customresourcedefinitions',
      name: definitionOf(kind),
    };
    if (!(await this.may({ ...definition, verb: 'get' }))) {
      return false;
    }
    return this.may({
      group: groupOf(kind),
      resource: resourceOf(kind),
      namespace,
      name,
      verb: 'get',
    });
  }

  /** Returns why the user may not take an action, or '' if they may. */
  async whyNot(action: Action): Promise<string> {
    const { verb, namespace, clusterName } = action;
    const name = action.verb === 'create' ? undefined : action.name;
    const bookings = { group: providerGroup, resource: 'bookings', namespace, name };
    const cluster = { group: clusterApiGroup, resource: 'clusters', namespace, name: clusterName };

    if (!(await this.may({ ...bookings, verb }))) {
      return `You may not ${verb} Bookings in namespace ${namespace}. Ask an administrator for this permission.`;
    }
    if (await this.may({ ...cluster, verb: 'delete' })) {
      return '';
    }
    const isForeign = action.verb !== 'create' && action.holder !== (await this.userName());
    if (isForeign && !(await this.may({ ...bookings, subresource: 'status', verb: 'update' }))) {
      return `This Booking belongs to ${
        action.holder ?? 'another user'
      }. Only that user or an administrator can change it.`;
    }
    if (verb !== 'delete' && !(await this.may({ ...cluster, verb: 'book' }))) {
      return `You may not book ${clusterName}. Ask an administrator for the verb book on this Cluster.`;
    }
    return '';
  }
}
