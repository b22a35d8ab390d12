import type { Booking, Verdict } from '../api/types';
import { announcedChanges, type Context, publishedVerdict, readStatus } from './current';
import { conditionOf } from './verdict';

export interface BookingView {
  kind: 'Booking';
  name: string;
  booking: Booking;
  verdict: Verdict;
}

export function hasEnded(booking: Booking, now: number): boolean {
  return Date.parse(booking.spec.until) <= now;
}

export function viewBooking(booking: Booking, context: Context): BookingView {
  const ready = conditionOf(booking, 'Ready');
  const nextChange = ready?.reason === 'Upcoming' ? booking.spec.from : undefined;
  const published = publishedVerdict(booking);
  // Even the message of a Ready Booking can matter, for example during a shutdown notice.
  const complete = published && { ...published, message: published.message ?? ready?.message };
  const owed = announcedChanges({ nextChange }, context.now);
  const { verdict } = readStatus(booking, complete, context, owed);
  return { kind: 'Booking', name: booking.metadata.name, booking, verdict };
}
