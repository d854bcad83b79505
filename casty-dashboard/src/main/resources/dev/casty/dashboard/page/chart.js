/** The bar chart of failures and dead letters over time. */
import { h } from "./preact.js";
import { clock, count } from "./text.js";

const KINDS = ["failure", "dead-letter", "other"];
const NAMES = { failure: "failure", "dead-letter": "dead letter", other: "other event" };
const BARS = 60;
const WIDTH = 900;
const HEIGHT = 120;
const FLOOR = 100;

const countOf = (value, kind) => count(value, NAMES[kind], `${NAMES[kind]}s`);

export const kindName = (kind) => NAMES[kind];

export const total = ({ slots }, kind) => slots.reduce((sum, each) => sum + each[kind], 0);

export const legend = (counts) =>
  h(
    "div",
    { class: "legend" },
    KINDS.map((kind) => h("span", null, h("span", { class: `dot ${kind}` }), countOf(total(counts, kind), kind))),
  );

/** Draws the last hour, with one bar per minute. */
export function chart(counts, now = Date.now()) {
  const minute = 60_000;
  const first = Math.floor(now / minute) - BARS + 1;
  const bars = Array.from({ length: BARS }, () => ({ failure: 0, "dead-letter": 0, other: 0 }));
  for (const slot of counts.slots) {
    const bar = bars[Math.floor(slot.time / minute) - first];
    KINDS.forEach((kind) => bar && (bar[kind] += slot[kind]));
  }
  const sums = bars.map((bar) => KINDS.reduce((sum, kind) => sum + bar[kind], 0));
  const max = Math.max(...sums, 1);
  const step = WIDTH / BARS;
  return h(
    "svg",
    { class: "chart", viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img", "aria-label": `at most ${max} events a minute in the last hour` },
    h("line", { x1: 0, x2: WIDTH, y1: FLOOR, y2: FLOOR }),
    bars.map((bar, i) => {
      let top = FLOOR;
      return h(
        "g",
        null,
        h("title", null, `${clock((first + i) * minute)}: ${KINDS.map((kind) => countOf(bar[kind], kind)).join(", ")}`),
        KINDS.filter((kind) => bar[kind] > 0).map((kind) => {
          const height = Math.max(2, (bar[kind] / max) * (FLOOR - 8));
          top -= height;
          return h("rect", { class: kind, x: i * step + 1, y: top, width: step - 3, height, rx: 1 });
        }),
      );
    }),
  );
}
