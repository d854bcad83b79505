/** A time chart with axes. Only the plot is a stretched SVG, so that the labels keep their size at any width. */
import { card } from "./parts.js";
import { h } from "./preact.js";
import { clock, compact, shortDuration } from "./text.js";

const SIZE = 100;
const MAX_GRID_LINES = 4;
/** A line is interrupted where samples are missing for longer than this and one step. */
const MAX_GAP_MILLIS = 30_000;

const decimalSteps = (from, to) => Array.from({ length: to - from + 1 }, (_, i) => [1, 2, 5].map((each) => each * 10 ** (from + i))).flat();
const times = (unit, factors) => factors.map((each) => each * unit);

/** The units of the vertical axis, each with the round distances between its grid lines. */
export const COUNT = { format: compact, steps: decimalSteps(0, 12), empty: 1 };
export const MILLIS = {
  format: shortDuration,
  steps: [...decimalSteps(-3, 3), ...times(1000, [10, 15, 30]), ...times(60_000, [1, 2, 5, 10, 15, 30]), ...times(3_600_000, [1, 2, 6, 12]), ...times(86_400_000, decimalSteps(0, 4))],
  empty: 1000,
};

function valueTicks(max, unit) {
  const step = max > 0 ? (unit.steps.find((each) => each * MAX_GRID_LINES >= max) ?? max) : unit.empty;
  return Array.from({ length: Math.max(1, Math.ceil(max / step)) + 1 }, (_, i) => i * step);
}

function timeTicks({ from, to }) {
  const step = times(60_000, [1, 3, 15]).find((each) => each * 5 >= to - from);
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step);
}

function lines(series, points, { x, y, step }) {
  return series.toReversed().map(({ key }) => {
    const known = points.filter((each) => each[key] != null);
    // "h0" draws a dot where a point has no neighbor.
    const segment = (each, i) => `${i > 0 && each.time - known[i - 1].time <= step + MAX_GAP_MILLIS ? "L" : "M"}${x(each.time + step / 2)} ${y(each[key])}h0`;
    return h("path", { class: `series ${key}`, d: known.map(segment).join("") });
  });
}

function stackedBars(series, points, { x, y, step }) {
  return points.map((point) => {
    let total = 0;
    return series
      .filter(({ key }) => point[key] > 0)
      .map(({ key }) => {
        total += point[key];
        return h("rect", { class: `series ${key}`, x: x(point.time), width: 0.8 * (x(point.time + step) - x(point.time)), y: y(total), height: SIZE - y(point[key]) });
      });
  });
}

/**
 * Draws a chart in a card. Each point has the time at which its step begins, and a value for the key of each series.
 * A series has a label, and optionally a summary for the legend.
 */
export function chart({ title, unit, range, step, series, points: all, bars }) {
  const points = all.filter((each) => each.time >= range.from);
  const values = (point) => series.map(({ key }) => point[key] ?? 0);
  const max = Math.max(0, ...points.flatMap((point) => (bars ? values(point).reduce((sum, each) => sum + each) : values(point))));
  const ticks = valueTicks(max, unit);
  const x = (time) => (SIZE * (time - range.from)) / (range.to + step - range.from);
  const y = (value) => SIZE * (1 - value / ticks.at(-1));
  const describe = (point) => [clock(point.time), ...series.filter(({ key }) => point[key] != null).map(({ key, label }) => `${label}: ${unit.format(point[key])}`)].join("\n");
  return card(title, [
    h(
      "div",
      { class: "chart", role: "img", "aria-label": `${title}: at most ${unit.format(max)}` },
      h(
        "svg",
        { viewBox: `0 0 ${SIZE} ${SIZE}`, preserveAspectRatio: "none" },
        ticks.map((each) => h("line", { x1: 0, x2: SIZE, y1: y(each), y2: y(each) })),
        (bars ? stackedBars : lines)(series, points, { x, y, step }),
        points.map((each) => h("rect", { class: "hover", x: x(each.time), width: x(each.time + step) - x(each.time), y: 0, height: SIZE }, h("title", null, describe(each)))),
      ),
      ticks.map((each) => h("span", { class: "tick y", style: { top: `${y(each)}%` } }, unit.format(each))),
      timeTicks(range).map((each) => h("span", { class: "tick x", style: { left: `${x(each)}%` } }, clock(each).slice(0, 5))),
    ),
    h("div", { class: "legend" }, series.map(({ key, label, summary }) => h("span", null, h("span", { class: `dot series ${key}` }), label, summary == null ? null : h("b", null, ` ${unit.format(summary)}`)))),
  ]);
}
