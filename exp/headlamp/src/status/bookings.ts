import type { Booking } from '../api/types';
import { conditionOf, type Finding, lookUpReady } from './health';
import { checkOutdated } from './outdated';

export interface BookingView {
  booking: Booking;
  finding: Finding;
}

export function hasEnded(booking: Booking, now: number): boolean {
  return Date.parse(booking.spec.until) <= now;
}

export function viewBooking(booking: Booking, now: number): BookingView {
  const { status = 'Unknown', reason = '', message } = conditionOf(booking, 'Ready') ?? {};
  const isUpcoming = reason === 'Upcoming';
  const outdated = checkOutdated(booking, now, {
    nextChange: isUpcoming ? booking.spec.from : undefined,
  });
  // Ready is False from the creation of an upcoming Booking, so neither that nor its age is a fault.
  const finding = lookUpReady({ status: isUpcoming ? 'True' : status, reason, message }, now);
  return { booking, finding: outdated ?? finding };
}
