// Formats numbers and times for display. A negative number means that the value is unknown.

export const known = (number, format = String) => number < 0 ? 'unknown' : format(number);

export function duration(ms) {
  const seconds = Math.round(ms / 1000);
  if (ms < 2000) return `${Math.max(0, ms)} ms`;
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 48 * 3600 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86400)} days`;
}

export const ago = (atMs, nowMs) => nowMs - atMs < 2000 ? 'just now' : `${duration(nowMs - atMs)} ago`;

const TIME = new Intl.DateTimeFormat('en-GB', {timeStyle: 'medium'});
const DAY = new Intl.DateTimeFormat('en-GB', {day: 'numeric', month: 'short'});

// Formats a time in the viewer's time zone, with the date if it is not today.
export const clock = (atMs, nowMs) => (DAY.format(atMs) === DAY.format(nowMs) ? '' : `${DAY.format(atMs)} `) + TIME.format(atMs);

export const millis = us => us < 100 ? '<0.1' : (us / 1000).toFixed(us < 10000 ? 1 : 0);

export const bytes = count => count < 1 << 20 ? `${Math.ceil(count / 1024)} KiB` : `${(count / (1 << 20)).toFixed(1)} MiB`;
