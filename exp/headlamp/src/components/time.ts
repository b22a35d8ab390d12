import { useEffect, useState } from 'react';

export const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

const clock = { hour: 'numeric', minute: '2-digit' } as const;
const formats = {
  today: new Intl.DateTimeFormat(undefined, clock),
  thisWeek: new Intl.DateTimeFormat(undefined, { weekday: 'short', ...clock }),
  other: new Intl.DateTimeFormat(undefined, {
    weekday: 'short',
    month: 'short',
    day: 'numeric',
    ...clock,
  }),
};

/** The viewer's time zone, which all displayed and entered times use. */
export const timeZone = formats.today.resolvedOptions().timeZone;

function formatFor(date: Date): Intl.DateTimeFormat {
  if (date.toDateString() === new Date().toDateString()) {
    return formats.today;
  }
  const ahead = date.getTime() - Date.now();
  return ahead > 0 && ahead < 6 * dayMs ? formats.thisWeek : formats.other;
}

/** Formats a time with as much of its date as the viewer needs. */
export function formatTime(time: string | number): string {
  const date = new Date(time);
  if (Number.isNaN(date.getTime())) {
    return String(time);
  }
  // A line must not break between the time and AM or PM.
  return formatFor(date)
    .format(date)
    .replace(/(:\d\d)\s/, '$1\u00a0');
}

/** Returns text such as "at 18:00" or "on Tue 07:00". */
export function formatMoment(time: string): string {
  const isToday = formatFor(new Date(time)) === formats.today;
  return `${isToday ? 'at' : 'on'} ${formatTime(time)}`;
}

/** Converts the times in a message of the manager. Those in a named zone other than UTC stay as they are. */
export function localizeTimes(message: string): string {
  return message
    .replace(
      /\b[A-Z][a-z]{2} (\d{4}-\d\d-\d\d) (\d\d:\d\d(?::\d\d)?) UTC\b(?: \((?:Etc\/)?UTC\))?/g,
      (_, day, time) => formatTime(`${day}T${time}Z`)
    )
    .replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(Z|[+-]\d\d:\d\d)/g, time => formatTime(time));
}

/** Returns the value of a datetime-local input. */
export function toInputValue(time: number): string {
  const offsetMs = new Date(time).getTimezoneOffset() * 60_000;
  return new Date(time - offsetMs).toISOString().slice(0, 'YYYY-MM-DDThh:mm'.length);
}

/** Returns a value that is created again at an interval. `create` must be a constant. */
export function useRenewed<T>(create: () => T, intervalMs: number): T {
  const [value, setValue] = useState(create);
  useEffect(() => {
    const timer = setInterval(() => setValue(create()), intervalMs);
    return () => clearInterval(timer);
  }, [create, intervalMs]);
  return value;
}

/** Returns the time, so that status becomes outdated even if no event arrives. */
export function useNow(): number {
  return useRenewed(Date.now, 10_000);
}
