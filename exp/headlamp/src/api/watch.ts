import { ApiProxy } from '@kinvolk/headlamp-plugin/lib';
import { send } from './client';
import type { Resource } from './types';

/** The time between two attempts. A watch that stays open this long counts as working. */
export const retryMs = 10_000;

interface WatchEvent<T> {
  type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  object: T;
}

/**
 * Keeps a copy of one collection. Headlamp's useList neither reports nor reopens a closed watch, so
 * a page that stays open would show old status as current.
 */
export class Watch<T extends Resource> {
  items = new Map<string, T>();
  loading = true;
  /** The error of the last list. */
  error: unknown;
  /** True if lists work but watches do not, for example without the verb watch. */
  polling = false;

  private stopped = false;
  private timer?: ReturnType<typeof setTimeout>;
  private stream?: { cancel(): void };

  constructor(
    private readonly path: string,
    private readonly labelSelector: string,
    private readonly onChange: () => void
  ) {
    void this.list();
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.timer);
    this.stream?.cancel();
  }

  private url(query: Record<string, string> = {}): string {
    return `${this.path}?${new URLSearchParams({ labelSelector: this.labelSelector, ...query })}`;
  }

  private async list(): Promise<void> {
    try {
      const list = await send<{ metadata: { resourceVersion: string }; items: T[] }>(
        'GET',
        this.url()
      );
      this.items = new Map(list.items.map(item => [item.metadata.uid, item]));
      this.error = undefined;
      this.follow(list.metadata.resourceVersion);
    } catch (error) {
      this.error = error;
      this.schedule(retryMs, () => this.list());
    }
    this.loading = false;
    this.onChange();
  }

  private follow(resourceVersion: string): void {
    if (this.stopped) {
      return;
    }
    let worked = false;
    this.schedule(retryMs, () => {
      worked = true;
      this.polling = false;
      this.onChange();
    });
    const onClose = () => {
      this.polling = !worked;
      this.schedule(worked ? 0 : retryMs, () => this.list());
      this.onChange();
    };
    const url = this.url({ watch: '1', allowWatchBookmarks: 'true', resourceVersion });
    this.stream = ApiProxy.stream(url, (event: WatchEvent<T>) => this.apply(event), {
      isJson: true,
      failCb: onClose,
    });
  }

  private apply(event: WatchEvent<T>): void {
    if (this.stopped) {
      // Headlamp ignores a cancellation while it is still connecting.
      this.stream?.cancel();
      return;
    }
    switch (event.type) {
      case 'ADDED':
      case 'MODIFIED':
        this.items.set(event.object.metadata.uid, event.object);
        break;
      case 'DELETED':
        this.items.delete(event.object.metadata.uid);
        break;
      default:
        return; // After an error, the API server closes the watch.
    }
    this.onChange();
  }

  private schedule(delayMs: number, action: () => unknown): void {
    clearTimeout(this.timer);
    if (!this.stopped) {
      this.timer = setTimeout(action, delayMs);
    }
  }
}
