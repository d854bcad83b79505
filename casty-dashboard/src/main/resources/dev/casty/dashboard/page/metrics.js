/** Combines the metrics of several nodes, and defines the charts that show them. */
import { chart, COUNT, MILLIS } from "./chart.js";
import { sum } from "./parts.js";

const KINDS = { failure: "failure", "dead-letter": "dead letter", other: "other event" };
const EVENT_SLOT_MILLIS = 10_000;
const BARS = 60;

export const kindName = (kind) => KINDS[kind];

export const timeRange = (minutes, now) => ({ from: now - minutes * 60_000, to: now });

export const total = ({ slots }, kind, from = 0) => sum(slots, (each) => (each.time >= from ? each[kind] : 0));

/** Returns a percentile of several histograms in milliseconds. Bucket i ends at 2^(i/4) microseconds. */
function percentile(histograms, fraction) {
  const buckets = histograms.flatMap(Object.entries).sort(([one], [other]) => one - other);
  let remaining = fraction * sum(buckets, ([, count]) => count);
  const found = buckets.find(([, count]) => (remaining -= count) <= 0);
  return found && 2 ** (found[0] / 4) / 1000;
}

function latencies(points) {
  const messages = points.map((each) => each.latency);
  return { p50: percentile(messages, 0.5), p95: percentile(messages, 0.95), p99: percentile(messages, 0.99), ask: percentile(points.map((each) => each.askLatency), 0.99) };
}

/** Returns null instead of zero if a node can't tell. */
const oldestOf = (points) => Math.max(...points.map((each) => each.oldest ?? 0)) || (points.some((each) => each.oldest == null) ? null : 0);

/** Returns the charts of throughput, latency and the oldest pending effect, given the metrics of each node. */
export function metricCharts(nodes, range) {
  const all = nodes.flatMap((each) => each.points);
  const points = [...Map.groupBy(all, (each) => each.time)]
    .map(([time, same]) => ({ time, rate: sum(same, (each) => each.rate), oldest: oldestOf(same), ...latencies(same) }))
    .sort((one, other) => one.time - other.time);
  const shared = { range, points, step: nodes[0]?.step ?? 0 };
  const overall = latencies(all);
  const percentiles = Object.entries({ p50: "p50", p95: "p95", p99: "p99", ask: "ask p99" }).map(([key, label]) => ({ key, label, summary: overall[key] }));
  return {
    throughput: chart({ ...shared, title: "Throughput", unit: COUNT, series: [{ key: "rate", label: "messages/s", summary: points.at(-1)?.rate }] }),
    latency: chart({ ...shared, title: "Latency", unit: MILLIS, series: percentiles }),
    oldest: chart({ ...shared, title: "Oldest pending effect", unit: MILLIS, series: [{ key: "oldest", label: "age", summary: points.at(-1)?.oldest }] }),
  };
}

/** Returns the bar chart of failures and dead letters. */
export function eventChart(counts, range) {
  const step = Math.ceil((range.to - range.from) / BARS / EVENT_SLOT_MILLIS) * EVENT_SLOT_MILLIS;
  const kinds = Object.keys(KINDS);
  const points = [...Map.groupBy(counts.slots, (each) => Math.floor(each.time / step) * step)].map(([time, slots]) => ({ time, ...Object.fromEntries(kinds.map((kind) => [kind, total({ slots }, kind)])) }));
  const series = kinds.map((key) => ({ key, label: `${KINDS[key]}s`, summary: total(counts, key, range.from) }));
  return chart({ title: "Failures", unit: COUNT, range, step, points, series, bars: true });
}
