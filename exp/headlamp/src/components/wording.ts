// Turns schedules, overrides and Bookings into sentences.

import type { Booking, Override } from '../api/types';
import { type Capacity, isScheduled, type Total } from '../status/capacity';
import { nextChangeOf, type Size } from '../status/sizes';
import type { Effect } from '../status/targets';
import { formatMoment, formatTime, localizeTimes } from './time';

/** Short forms of the condition that describes the hours. For other reasons, the page prints its message. */
const causes: Record<string, string> = {
  InWindow: 'Within its hours',
  OutOfWindow: 'Outside its hours',
  Booked: 'Booked outside its hours',
  StartingEarly: 'Started early for its hours',
  ForcedOffByException: 'Off for a holiday or another exception',
  ForcedOnByException: 'On for an exception to its hours',
};

function count(size: Size, noun: string): string {
  if (size.min !== size.max) {
    return `${size.min} to ${size.max} ${noun}s`;
  }
  return size.min === 1 ? `1 ${noun}` : `${size.min} ${noun}s`;
}

/** Leaves out the names of pools, which would fill a cell. The details have the full message. */
export function shorten(message = ''): string {
  return message
    .replace(/^Machine(Deployment|Pool) \S+: /, '')
    .replace(/^(The booked Nodes) of .* (are usable)$/, '$1 $2');
}

export function describeNodes({ nodes }: Total): string {
  return nodes ? `${nodes.ready} of ${nodes.wanted} Nodes` : '';
}

/** Returns text such as "0 Nodes at 18:00", or '' if the manager publishes no next change. */
export function describeNextChange(all: Capacity[]): string {
  const scheduled = all.filter(isScheduled);
  const change = nextChangeOf(scheduled);
  if (change) {
    const what = change.size ? count(change.size, 'Node') : 'Next change';
    return `${what} ${formatMoment(change.time)}`;
  }
  const isSteady = scheduled.length > 0 && scheduled.every(each => each.size !== undefined);
  return isSteady ? 'No change planned' : '';
}

/** Explains the current size. A stop comes first, because it outranks a Booking. */
export function describeCause(all: Capacity[]): string {
  const scheduled = all.filter(isScheduled);
  const overridden = scheduled.flatMap(({ kind, name, overrides }) =>
    overrides.map(override => ({ subject: `${kind} ${name}`, override }))
  );
  const first = overridden.find(({ override }) => override.state !== 'Started') ?? overridden[0];
  if (first) {
    const appliesToAll = scheduled.every(each => each.overrides.length > 0);
    const text = describeOverride(first.override);
    return appliesToAll ? text : `${first.subject}: ${text}`;
  }
  const hours = scheduled.flatMap(each => each.hours ?? []);
  const shown = hours.find(each => !causes[each.reason]) ?? hours[0];
  // Without a published next change, only the message has the time.
  const short = describeNextChange(all) && shown && causes[shown.reason];
  return short || (shown?.message ?? '');
}

export function describeOverride({ state, by, until, reason }: Override): string {
  const parts = [state, by && `by ${by}`, until && `until ${formatTime(until)}`];
  const text = parts.filter(Boolean).join(' ');
  return reason ? `${text}: ${reason}` : text;
}

export function describeBooking({ spec }: Booking): string {
  const from = spec.from ? `from ${formatTime(spec.from)} ` : '';
  const text = `${spec.by ?? 'Unknown user'}, ${from}until ${formatTime(spec.until)}`;
  return spec.reason ? `${text}: ${spec.reason}` : text;
}

/** Names the Machines that a Booking adds. Only one that starts now can be compared with the pool. */
export function describeEffect({ capacity, machines, booked }: Effect, startsNow: boolean): string {
  const subject = `${capacity.kind} ${capacity.name}`;
  if (!booked) {
    return `Runs ${subject} at the size of its regular hours.`;
  }
  if (!startsNow) {
    return `Runs ${subject} with ${count(booked, 'Machine')}.`;
  }
  const added = booked.min - machines;
  const limit = booked.max > booked.min ? ` The autoscaler may scale it up to ${booked.max}.` : '';
  if (added > 0) {
    return `Adds ${count({ min: added, max: added }, 'Machine')} to ${subject}.${limit}`;
  }
  return `Adds no Machine to ${subject} now, but keeps it awake.${limit}`;
}

/** Returns the stops that outrank a Booking at its start. */
export function describeStops({ capacity, overrides }: Effect, from: number): string[] {
  const prefix = `The Booking cannot start ${capacity.kind} ${capacity.name}.`;
  const stops = overrides.filter(({ state }) => state !== 'Started');
  // An earlier manager names a stop only in the message about the hours.
  if (capacity.overrides.length === 0 && capacity.hours?.reason === 'OverriddenOff') {
    return [`${prefix} ${localizeTimes(capacity.hours.message ?? '')}`];
  }
  return stops
    .filter(({ until }) => !until || Date.parse(until) > from)
    .map(stop => `${prefix} ${describeOverride(stop)}`);
}
