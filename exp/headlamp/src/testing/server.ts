// An API server in memory, behind a stand-in for Headlamp's ApiProxy.

import type { Kind, Resource } from '../api/types';

interface Stream {
  path: string;
  send(event: object): void;
  close(): void;
}

class Server {
  items: Partial<Record<Kind, Resource[]>> = {};
  /** The HTTP status with which a request fails, by method and resource, such as "GET clusters". */
  failures: Record<string, number> = {};
  denied = ['delete clusters', 'update bookings'];
  writes: { method: string; path: string; body: unknown }[] = [];
  streams = new Set<Stream>();

  streamOf(resource: string): Stream | undefined {
    return [...this.streams].find(stream => stream.path.endsWith(`/${resource}`));
  }
}

export let server = new Server();

export function resetServer(): void {
  server = new Server();
}

const withoutQuery = (url: string) => url.replace(/\?.*/, '');

export const ApiProxy = {
  async request(url: string, { method, body = '{}' }: { method: string; body?: string }) {
    const path = withoutQuery(url);
    const resource = path.split('/').pop();
    const status = server.failures[`${method} ${resource}`];
    if (status) {
      throw Object.assign(new Error(`status ${status}`), { status });
    }
    if (resource === 'selfsubjectreviews') {
      return { status: { userInfo: { username: 'me' } } };
    }
    if (resource === 'selfsubjectaccessreviews') {
      const attributes = JSON.parse(body).spec.resourceAttributes;
      return {
        status: { allowed: !server.denied.includes(`${attributes.verb} ${attributes.resource}`) },
      };
    }
    const stored = server.items.Booking?.find(({ metadata }) => metadata.name === resource);
    if (stored && method === 'GET') {
      return stored;
    }
    const version = JSON.parse(body).metadata?.resourceVersion;
    if (version && version !== stored?.metadata.resourceVersion) {
      throw Object.assign(new Error('the object has been modified'), { status: 409 });
    }
    if (method !== 'GET') {
      server.writes.push({ method, path, body: JSON.parse(body) });
      return {};
    }
    const items = Object.entries(server.items).find(
      ([kind]) => `${kind.toLowerCase()}s` === resource
    )?.[1];
    return { metadata: { resourceVersion: '1' }, items: items ?? [] };
  },

  stream(url: string, send: Stream['send'], { failCb }: { failCb(): void }) {
    const cancel = () => server.streams.delete(stream);
    const close = () => {
      cancel();
      failCb();
    };
    const stream: Stream = { path: withoutQuery(url), send, close };
    server.streams.add(stream);
    return { cancel };
  },
};
