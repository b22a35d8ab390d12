import { useEffect, useState } from 'react';

export const hourMs = 3_600_000;

const format = new Intl.DateTimeFormat(undefined, {
  weekday: 'short',
  month: 'short',
  day: 'numeric',
  hour: 'numeric',
  minute: '2-digit',
});

/** The viewer's time zone, which all displayed and entered times use. */
export const timeZone = format.resolvedOptions().timeZone;

export function formatTime(time: string | number): string {
  const date = new Date(time);
  if (Number.isNaN(date.getTime())) {
    return String(time);
  }
  // A line must not break between the time and AM or PM.
  return format.format(date).replace(/(:\d\d) /, '$1\u00a0');
}

/** Converts the timestamps in a message of the manager. */
export function localizeTimes(message: string): string {
  return message.replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(Z|[+-]\d\d:\d\d)/g, time =>
    formatTime(time)
  );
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
