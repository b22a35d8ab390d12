import { pathOf, providerVersion, send } from './client';
import { readUserName } from './permissions';
import type { Booking } from './types';

/** Formats a time for the API, which has no fractions of seconds. */
export function toTimestamp(time: number): string {
  return new Date(time).toISOString().replace(/\.\d+Z$/, 'Z');
}

export async function createBooking(
  namespace: string,
  spec: Omit<Booking['spec'], 'by'>
): Promise<void> {
  await send('POST', pathOf('Booking', namespace), {
    apiVersion: providerVersion,
    kind: 'Booking',
    metadata: { generateName: `${spec.clusterName}-` },
    spec: { ...spec, by: await readUserName() },
  });
}

// The UID keeps the next two requests from changing a new Booking with the same name.

/** Fails if the Booking has changed since it was read, because its end may now be later. */
export async function extendBooking(booking: Booking, until: string): Promise<void> {
  const { uid, resourceVersion } = booking.metadata;
  await send('PATCH', pathOfBooking(booking), {
    metadata: { uid, resourceVersion },
    spec: { until },
  });
}

export async function cancelBooking(booking: Booking): Promise<void> {
  await send('DELETE', pathOfBooking(booking), { preconditions: { uid: booking.metadata.uid } });
}

function pathOfBooking({ metadata }: Booking): string {
  return `${pathOf('Booking', metadata.namespace)}/${metadata.name}`;
}
