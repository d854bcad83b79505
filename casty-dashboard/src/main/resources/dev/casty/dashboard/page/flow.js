/** The message flow between actor classes, drawn as a left-to-right graph. */
import { answers, fromNodes } from "./nodes.js";
import { card, link, none, table } from "./parts.js";
import { h } from "./preact.js";
import { number } from "./text.js";

const NODE = { width: 168, height: 36 };
const GAP = { x: 96, y: 22 };
const OUTSIDE = "not an actor";
/** The height of the arc with which an arrow returns to an earlier column. */
const MAX_LIFT = 60;

const rate = (value) => (value >= 10 ? number(Math.round(value)) : value.toFixed(1));

/** Merges the edges between the same two classes, regardless of message type. */
function arrows(edges) {
  const all = new Map();
  for (const { from, to, message, rate: each } of edges) {
    const key = JSON.stringify([from, to]);
    const arrow = all.get(key) ?? { from: from || OUTSIDE, to, rate: 0, messages: [] };
    arrow.rate += each;
    arrow.messages.push(message);
    all.set(key, arrow);
  }
  return [...all.values()];
}

/** Assigns each class a column to the right of its senders, ignoring edges that close a cycle. */
function columns(all) {
  const column = new Map();
  const visit = (name, at, ancestors) => {
    if (ancestors.has(name) || at <= (column.get(name) ?? -1)) {
      return;
    }
    column.set(name, at);
    const next = new Set(ancestors).add(name);
    all.filter((each) => each.from === name).forEach((each) => visit(each.to, at + 1, next));
  };
  const receivers = new Set(all.filter((each) => each.from !== each.to).map((each) => each.to));
  const names = [...new Set(all.flatMap((each) => [each.from, each.to]))];
  names.filter((each) => !receivers.has(each)).forEach((each) => visit(each, 0, new Set()));
  names.forEach((each) => column.has(each) || visit(each, 0, new Set()));
  return column;
}

function layout(all) {
  const column = columns(all);
  const rows = [];
  const place = new Map();
  for (const [name, at] of column) {
    rows[at] = (rows[at] ?? 0) + 1;
    place.set(name, { x: at * (NODE.width + GAP.x) + 4, y: (rows[at] - 1) * (NODE.height + GAP.y) + MAX_LIFT + 8 });
  }
  const width = rows.length * (NODE.width + GAP.x) - GAP.x + 8;
  const height = Math.max(...rows) * (NODE.height + GAP.y) + MAX_LIFT;
  return { place, width, height };
}

function arrow({ from, to, rate: each, messages }, place, maxRate) {
  const [a, b] = [place.get(from), place.get(to)];
  const forward = b.x > a.x;
  const start = { x: forward ? a.x + NODE.width : a.x + NODE.width / 2, y: forward ? a.y + NODE.height / 2 : a.y };
  const end = { x: forward ? b.x - 2 : b.x + NODE.width / 2 - (from === to ? 40 : 0), y: forward ? b.y + NODE.height / 2 : b.y - 2 };
  const lift = forward ? 0 : -Math.min(MAX_LIFT, 18 + Math.abs(a.x - b.x) / 8);
  const middle = (start.x + end.x) / 2;
  const path = forward ? `M${start.x} ${start.y}C${middle} ${start.y} ${middle} ${end.y} ${end.x} ${end.y}` : `M${start.x} ${start.y}C${start.x} ${start.y + lift} ${end.x} ${end.y + lift} ${end.x} ${end.y}`;
  return [
    h("path", { class: "edge", d: path, "stroke-width": 1 + 3 * (Math.log1p(each) / Math.log1p(maxRate)), "marker-end": "url(#to)" }, h("title", null, `${from} to ${to}: ${messages.join(", ")}`)),
    h("text", { class: "edge-label", x: middle, y: (start.y + end.y) / 2 + lift * 0.7 - 6, "text-anchor": "middle" }, `${rate(each)}/s`),
  ];
}

function graph(edges) {
  const all = arrows(edges);
  const { place, width, height } = layout(all);
  const maxRate = Math.max(...all.map((each) => each.rate));
  return h(
    "svg",
    { class: "graph", viewBox: `0 0 ${width} ${height}`, style: { maxWidth: `${width}px` }, role: "img", "aria-label": "Messages between classes" },
    h("defs", null, h("marker", { id: "to", viewBox: "0 0 8 8", refX: 7, refY: 4, markerWidth: 7, markerHeight: 7, markerUnits: "userSpaceOnUse", orient: "auto" }, h("path", { d: "M0 0 8 4 0 8Z" }))),
    all.map((each) => arrow(each, place, maxRate)),
    [...place].map(([name, { x, y }]) =>
      h(
        name === OUTSIDE ? "g" : "a",
        name === OUTSIDE ? null : { href: link("actors", { type: name }) },
        h("g", { class: "node" }, h("rect", { x, y, ...NODE, rx: 8 }), h("text", { class: name === OUTSIDE ? "small" : "", x: x + NODE.width / 2, y: y + NODE.height / 2 + 4, "text-anchor": "middle" }, name.length > 22 ? `…${name.slice(-21)}` : name)),
      ),
    ),
  );
}

/** Sums the rates of all nodes. Each node counts the messages to its own actors and those it sends to other nodes. */
function mergeEdges(found) {
  const all = new Map();
  for (const each of found.flatMap(({ data }) => data.edges)) {
    const key = JSON.stringify([each.from, each.to, each.message]);
    all.set(key, { ...each, rate: each.rate + (all.get(key)?.rate ?? 0) });
  }
  return [...all.values()].sort((a, b) => b.rate - a.rate);
}

export const flow = {
  title: () => "Message flow",
  ...fromNodes("/api/flow"),
  body(data, route) {
    const found = answers(data, route);
    const edges = mergeEdges(found);
    if (!edges.length) {
      return card("", none(found.some((each) => each.data.listening) ? "Sampling messages…" : "No messages were sent in the last few seconds."));
    }
    return h(
      "div",
      { class: "stack" },
      card("Flow between classes", h("div", { class: "body scroll" }, graph(edges))),
      card(
        "Messages",
        table(
          [["From"], ["To"], ["Message"], ["Per second", "number"]],
          edges.map((each) => h("tr", null, h("td", null, each.from || h("span", { class: "muted" }, OUTSIDE)), h("td", null, each.to), h("td", { class: "mono" }, each.message), h("td", { class: "number" }, rate(each.rate)))),
        ),
      ),
    );
  },
};
