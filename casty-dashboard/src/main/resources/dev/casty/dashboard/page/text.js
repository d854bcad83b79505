/** Formats numbers, times and sizes. A non-breaking space keeps each number with its unit. */

const SPACE = "\u00a0";

const numbers = new Intl.NumberFormat("en-US");

export const number = (value) => numbers.format(value);

export const count = (value, one, several) => `${number(value)} ${value === 1 ? one : several}`;

export function bytes(value) {
  const units = ["bytes", "KiB", "MiB", "GiB", "TiB"];
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${unit === 0 || value >= 100 ? Math.round(value) : value.toFixed(1)}${SPACE}${units[unit]}`;
}

/** Formats milliseconds using the two largest units. */
export function duration(millis) {
  const seconds = Math.floor(millis / 1000);
  if (seconds < 1) {
    return millis <= 0 ? "now" : `under 1${SPACE}s`;
  }
  const parts = [[86400, "d"], [3600, "h"], [60, "min"], [1, "s"]];
  const first = parts.findIndex(([size]) => seconds >= size);
  const [size, unit] = parts[first];
  const rest = first < 3 ? Math.floor((seconds % size) / parts[first + 1][0]) : 0;
  return `${Math.floor(seconds / size)}${SPACE}${unit}${rest > 0 ? ` ${rest}${SPACE}${parts[first + 1][1]}` : ""}`;
}

export const ago = (time, now = Date.now()) => (now - time < 1000 ? "just now" : `${duration(now - time)} ago`);

export const ahead = (time, now = Date.now()) => (time - now < 1000 ? "now" : `in ${duration(time - now)}`);

/** Keeps numbers with their time units in a message from the server. */
export const unbroken = (text) => text.replace(/(\d) (s|min|h|d)\b/g, `$1${SPACE}$2`);

export const clock = (time) => new Date(time).toLocaleTimeString("en-GB");

/** Formats a time of day, with the date unless it is today. */
export const timestamp = (time) => (new Date(time).toDateString() === new Date().toDateString() ? clock(time) : new Date(time).toLocaleString("sv-SE"));

const compactNumbers = new Intl.NumberFormat("en-US", { notation: "compact", maximumSignificantDigits: 3 });

/** Formats a number with three significant digits, such as 12.5K. */
export const compact = (value) => compactNumbers.format(value);

/** Formats milliseconds in a single unit, for latencies and axes. */
export function shortDuration(millis) {
  const [size, unit] = [[86_400_000, "d"], [3_600_000, "h"], [60_000, "min"], [1000, "s"], [1, "ms"]].find(([each]) => millis >= each) ?? [0.001, "µs"];
  return millis === 0 ? "0" : `${compact(millis / size)}${SPACE}${unit}`;
}
