// Serves objects that the real manager wrote. test/integration/kubectl/headlamp_test.go records
// them, after checking their Nodes and `kubectl 5spot explain`.

import { vi } from 'vitest';
import type { Machine, ScheduledMachine } from '../api/types';
import recording from './hosts.generated.json';
import { server } from './server';

/** Makes a recorded host the only one on the server, and sets the clock to the time of recording. */
export function loadRecordedHost(name: string): ScheduledMachine {
  const { now, hosts, machines } = structuredClone(recording);
  const host = (hosts as ScheduledMachine[]).find(each => each.metadata.name === name);
  if (!host) {
    throw new Error(`The recording has no host ${name}`);
  }

  vi.setSystemTime(now);
  server.items = { ScheduledMachine: [host], Machine: machines as Machine[] };
  return host;
}
