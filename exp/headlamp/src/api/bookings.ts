import { pathOf, providerVersion, send, statusOf } from './client';
import { readUserName } from './permissions';
import type { Booking } from './types';

const maxAttempts = 5;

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

/**
 * Moves the end of a Booking to `until`, unless it already ends later. After a conflict, it reads the
 * Booking again, because the manager may only have written its status.
 */
export async function extendBooking(booking: Booking, until: string): Promise<void> {
  const { uid, name } = booking.metadata;
  let latest = booking;
  for (let attempt = 1; Date.parse(latest.spec.until) < Date.parse(until); attempt++) {
    const metadata = { uid, resourceVersion: latest.metadata.resourceVersion };
    try {
      await send('PATCH', pathOfBooking(booking), { metadata, spec: { until } });
      return;
    } catch (error) {
      if (statusOf(error) !== 409 || attempt === maxAttempts) {
        throw error;
      }
    }
    latest = await send<Booking>('GET', pathOfBooking(booking));
    if (latest.metadata.uid !== uid) {
      throw new Error(`Booking ${name} was replaced by a new one. Go back, and extend that one.`);
    }
  }
}

export async function cancelBooking(booking: Booking): Promise<void> {
  await send('DELETE', pathOfBooking(booking), { preconditions: { uid: booking.metadata.uid } });
}

function pathOfBooking({ metadata }: Booking): string {
  return `${pathOf('Booking', metadata.namespace)}/${metadata.name}`;
}
