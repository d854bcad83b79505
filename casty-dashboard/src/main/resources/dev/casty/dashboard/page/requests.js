/** Fetches data from the dashboard's API. URLs are relative, because an application may add a path prefix. */

const MIN_POLL_MILLIS = 2_000;
const MAX_POLL_MILLIS = 10_000;
const POLL_FACTOR = 20;
const TIMEOUT_MILLIS = 30_000;

export const withoutEmpty = (params) => Object.fromEntries(Object.entries(params).filter(([, value]) => value !== "" && value != null));

export const url = (path, params) => `${path}?${new URLSearchParams(withoutEmpty(params))}`;

export async function get(address, isOptional) {
  const response = await fetch(`.${address}`, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
  if (response.ok) {
    return response.json();
  }
  if (isOptional && response.status === 404) {
    return null;
  }
  throw new Error((await response.text()).trim());
}

/** Returns the pause before the next poll. It grows only if two polls in a row were slow, so an outlier has no effect. */
export const pollDelay = (lastMillis, previousMillis) => Math.min(MAX_POLL_MILLIS, Math.max(MIN_POLL_MILLIS, POLL_FACTOR * Math.min(lastMillis, previousMillis)));

/**
 * Loads the parts of a view that depend on the journal, each at its own pace, so that a stalled database never holds up
 * the rest. A source is a URL, which is polled, or a generator of partial results, which runs once. The result of each
 * is an empty object while it loads, and then has either data or an error.
 */
export function backgroundLoader(sources, onChange) {
  const parts = Object.entries(sources).map(([name, source]) => ({ name, source, due: 0, millis: 0, round: 0 }));
  const results = Object.fromEntries(parts.map(({ name }) => [name, {}]));

  async function load(part) {
    const round = ++part.round;
    const start = performance.now();
    let repeats = typeof part.source === "string";
    part.due = Infinity;
    try {
      for await (const data of repeats ? [get(part.source, true)] : part.source()) {
        if (round !== part.round) {
          return;
        }
        results[part.name] = { data };
        onChange();
      }
    } catch (error) {
      repeats = true;
      results[part.name] = { error: error.message };
      onChange();
    }
    const millis = performance.now() - start;
    Object.assign(part, { millis, due: repeats ? start + pollDelay(millis, part.millis) : Infinity });
  }

  return {
    results,
    poll: () => parts.filter((each) => each.due <= performance.now()).forEach(load),
    reload: () => parts.forEach(load),
    stop: () => parts.forEach((each) => each.round++),
  };
}
