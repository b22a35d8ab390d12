// Turns schedules, overrides and Bookings into sentences.

import { countBy } from 'lodash';
import type { Booking, Override, Verdict } from '../api/types';
import { type Capacity, isScheduled, type Total } from '../status/capacity';
import { hasPlan, nextChangeOf, type Size } from '../status/sizes';
import { bookedSizeOf, type Effect, isStopped } from '../status/targets';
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

/** Returns text such as "3 need attention: 1 NodeMissing, 2 LastWindowFailed". */
export function describeFindings(findings: Verdict[]): string {
  const counts = Object.entries(countBy(findings, each => each.reason ?? each.severity));
  const parts = counts.map(([reason, number]) => `${number}\u00a0${reason}`);
  return `${findings.length} need attention: ${parts.join(', ')}`;
}

export function describeNodes({ nodes }: Total): string {
  return nodes ? `${nodes.ready} of ${nodes.wanted} Nodes` : '';
}

/** Returns text such as "0 Nodes at 18:00", or '' if the manager publishes no next change. */
export function describeNextChange(all: Capacity[]): string {
  const scheduled = all.filter(isScheduled);
  const change = nextChangeOf(scheduled);
  const first = scheduled.find(each => change && each.nextSizeTime === change.time);
  if (first && !scheduled.every(hasPlan)) {
    // Another member may change earlier, so this is not the next change of all.
    return `${first.kind} ${first.name}: ${describeNextChange([first])}`;
  }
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
  // Without a published next change, only the message has the time.
  const unplanned = scheduled.find(each => each.hours && !hasPlan(each));
  if (unplanned && scheduled.some(hasPlan)) {
    return `${unplanned.kind} ${unplanned.name}: ${describeCause([unplanned])}`;
  }
  const hours = scheduled.flatMap(each => each.hours ?? []);
  const shown = hours.find(each => !causes[each.reason]) ?? hours[0];
  const short = !unplanned && shown && causes[shown.reason];
  return short || localizeTimes(shown?.message ?? '');
}

export function describeOverride({ state, by, until, reason }: Override): string {
  const parts = [state, by && `by ${by}`, until && `until ${formatTime(until)}`];
  const text = parts.filter(Boolean).join(' ');
  return reason ? `${text}: ${reason}` : text;
}

export function describeBooking({ spec }: Booking): string {
  const from = spec.from ? `from ${formatTime(spec.from)} ` : '';
  const text = [
    spec.by ?? 'Unknown user',
    spec.scheduledPool && `for ScheduledPool ${spec.scheduledPool}`,
    spec.scheduledMachine && `for ScheduledMachine ${spec.scheduledMachine}`,
    `${from}until ${formatTime(spec.until)}`,
  ]
    .filter(Boolean)
    .join(', ');
  return spec.reason ? `${text}: ${spec.reason}` : text;
}

/** Names the Machines that a Booking adds. Only one that starts now can be compared with the pool. */
export function describeEffect(effect: Effect, from: number, startsNow: boolean): string {
  const { capacity, machines } = effect;
  const booked = bookedSizeOf(effect, from);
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

/** Returns the stops that outrank a Booking at its start, unless another schedule follows the Booking. */
export function describeStops({ capacity, schedules }: Effect, from: number): string[] {
  if (!schedules.every(schedule => isStopped(schedule, from))) {
    return [];
  }
  return schedules
    .map(({ override, hours }) =>
      override ? describeOverride(override) : localizeTimes(hours?.message ?? '')
    )
    .map(cause => `The Booking cannot start ${capacity.kind} ${capacity.name}. ${cause}`);
}
