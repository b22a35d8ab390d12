import { maxBy, sortBy, uniq } from 'lodash';
import type { BookingTarget, Condition, Override } from '../api/types';
import { type Capacity, isScheduled } from './capacity';
import type { ClusterRow } from './fleet';
import type { MachineView } from './machines';
import type { PoolView } from './pools';
import type { Report } from './reports';
import { parseSize, type Size } from './sizes';
import { conditionOf, needsAttention } from './verdict';

/** The reasons with which a schedule ignores Bookings. */
const haltReasons = [
  'OverriddenOff',
  'Reclaimed',
  'KillSwitch',
  'Disabled',
  'StoppedWhileDisabled',
];

/** One of the schedules that a Booking applies to. */
interface BookedSchedule {
  /** Absent if the manager does not publish it. */
  size?: string;
  override?: Override;
  hours?: Condition;
}

/** What a Booking does to one pool or ScheduledMachine. */
export interface Effect {
  capacity: Capacity;
  /** The number of Machines that it should have now. */
  machines: number;
  schedules: BookedSchedule[];
}

export interface Choice {
  label: string;
  target: BookingTarget;
  effects: Effect[];
}

/** Returns what a user can book in a Cluster. The order does not depend on what is running. */
export function choicesOf({ pools, machines }: ClusterRow): Choice[] {
  const scheduled = pools.filter(isScheduled);
  const reports = scheduled.flatMap(pool => pool.reports).filter(canBeBooked);
  const names = uniq(reports.map(report => report.schedule.metadata.name)).sort();
  const byName = names.map(name => ({
    label: `ScheduledPool ${name}`,
    target: { scheduledPool: name },
    effects: scheduled.flatMap(pool => effectOfSchedule(pool, name) ?? []),
  }));
  const byDefault = {
    label: 'All scheduled pools',
    target: {},
    effects: scheduled.flatMap(pool => defaultEffect(pool) ?? []),
  };
  const repeatsDefault =
    byName.length === 1 && reports.every(hasOutsideSize) && !scheduled.some(hasEnabledVariable);
  return [
    byDefault,
    ...(repeatsDefault ? [] : byName),
    ...sortBy(machines, 'name').map(choiceOfMachine),
  ].filter(choice => choice.effects.length > 0);
}

/** The booked size is also absent without a current verdict, and during a fault or a pause, which may end. */
function canBeBooked({ reason, bookedSize, verdict }: Report): boolean {
  const isUndecided = !verdict || needsAttention(verdict);
  return reason !== 'Disabled' && (bookedSize !== undefined || isUndecided);
}

function hasOutsideSize(report: Report): boolean {
  return report.schedule.spec.outside !== undefined;
}

function hasEnabledVariable({ variable }: PoolView): boolean {
  return Boolean(variable) && variable?.enabled !== false;
}

function defaultEffect(pool: PoolView): Effect | undefined {
  const schedules = pool.reports.filter(canBeBooked).filter(hasOutsideSize).map(scheduleOf);
  const isUnlisted = pool.reports.length === 0 && !pool.variable;
  if (hasEnabledVariable(pool) || isUnlisted) {
    // The pool's condition may describe any of its enabled schedules.
    const isOnlySchedule = pool.reports.every(report => report.reason === 'Disabled');
    schedules.push({
      size: pool.variable?.replicas?.inside?.toString(),
      hours: isOnlySchedule ? pool.hours : undefined,
    });
  }
  return effectOn(pool, schedules);
}

function effectOfSchedule(pool: PoolView, name: string): Effect | undefined {
  const reports = pool.reports.filter(report => report.schedule.metadata.name === name);
  return effectOn(pool, reports.map(scheduleOf));
}

function scheduleOf({ bookedSize, override, schedule }: Report): BookedSchedule {
  return { size: bookedSize, override, hours: conditionOf(schedule, 'ScheduleActive') };
}

function effectOn(pool: PoolView, schedules: BookedSchedule[]): Effect | undefined {
  const machines = pool.pool.spec.replicas ?? 0;
  return schedules.length > 0 ? { capacity: pool, machines, schedules } : undefined;
}

function choiceOfMachine(view: MachineView): Choice {
  const machines = view.machine.status?.machineRef ? 1 : 0;
  const keepsRunning = machines > 0 && view.hours?.reason === 'Disabled';
  const hours = keepsRunning ? undefined : view.hours;
  const schedules = [{ size: '1', override: view.overrides[0], hours }];
  const effect = { capacity: view, machines, schedules };
  return {
    label: `ScheduledMachine ${view.name}`,
    target: { scheduledMachine: view.name },
    effects: [effect],
  };
}

/** Returns true if something outranks a Booking that starts at `from`. */
export function isStopped({ override, hours }: BookedSchedule, from: number): boolean {
  if (!override) {
    return haltReasons.includes(hours?.reason ?? '');
  }
  const hasEnded = override.until !== undefined && Date.parse(override.until) <= from;
  return override.state !== 'Started' && !hasEnded;
}

/** Returns the largest size of the schedules that follow a Booking that starts at `from`. */
export function bookedSizeOf({ schedules }: Effect, from: number): Size | undefined {
  const sizes = schedules
    .filter(schedule => !isStopped(schedule, from))
    .flatMap(schedule => schedule.size ?? [])
    .map(parseSize);
  return maxBy(sortBy(sizes, 'max').reverse(), 'min');
}
