/** The view of running handlers and their deadlocks. */
import { actorLink, card, link, none, row, table } from "./parts.js";
import { answers, fromNodes, place } from "./nodes.js";
import { h } from "./preact.js";
import { duration, number } from "./text.js";

const WIDTH = 760;

/** Returns each cycle of blocked handlers in waiting order. Only this page can detect cycles that span nodes. */
function findCycles(handlers) {
  const waiting = Map.groupBy(
    handlers.filter((each) => each.waitsFor),
    (each) => each.path,
  );
  // Several nodes may have an actor with this path, so prefer the asker's own node.
  const next = (handler) => {
    const asked = waiting.get(handler.waitsFor.path) ?? [];
    return asked.find((each) => each.node === handler.node) ?? asked[0];
  };
  const found = [];
  const seen = new Set();
  for (const first of [...waiting.values()].flat()) {
    const chain = [];
    let at = first;
    for (; at && !seen.has(at); at = next(at)) {
      seen.add(at);
      chain.push(at);
    }
    if (chain.includes(at)) {
      found.push(chain.slice(chain.indexOf(at)));
    }
  }
  return found;
}

const short = (text, maxLength) => (text.length <= maxLength ? text : `…${text.slice(1 - maxLength)}`);

/** Draws one deadlock as a ring. */
function ring(circle) {
  const height = Math.min(440, 150 + 40 * circle.length);
  const places = circle.map((each, i) => {
    const angle = (2 * Math.PI * i) / circle.length - Math.PI;
    return { ...each, x: WIDTH / 2 + 250 * Math.cos(angle), y: height / 2 + (height / 2 - 36) * Math.sin(angle) };
  });
  return h(
    "svg",
    { class: "graph", viewBox: `0 0 ${WIDTH} ${height}`, role: "img", "aria-label": `${circle.map((each) => each.path).join(" waits for ")} waits for ${circle[0].path}` },
    h("defs", null, h("marker", { id: "bad", class: "bad", viewBox: "0 0 8 8", refX: 7, refY: 4, markerWidth: 7, markerHeight: 7, orient: "auto" }, h("path", { d: "M0 0 8 4 0 8Z" }))),
    places.map((from, i) => {
      const to = places[(i + 1) % places.length];
      const [dx, dy] = [to.x - from.x, to.y - from.y];
      const length = Math.hypot(dx, dy) || 1;
      // Bend the arrows, so that the two of a mutual wait don't overlap.
      const [bendX, bendY] = [(dy / length) * 46, (-dx / length) * 46];
      const [x, y] = [(from.x + to.x) / 2 + bendX, (from.y + to.y) / 2 + bendY];
      const edge = (at, sign) => ({ x: at.x + sign * (dx / length) * 96 + bendX / 4, y: at.y + sign * (dy / length) * 22 + bendY / 4 });
      const [start, end] = [edge(from, 1), edge(to, -1)];
      return [
        h("path", { class: "edge bad", d: `M${start.x} ${start.y}Q${x} ${y} ${end.x} ${end.y}`, "marker-end": "url(#bad)" }),
        h("text", { class: "edge-label", x: (start.x + end.x + 2 * x) / 4, y: (start.y + end.y + 2 * y) / 4 - 8, "text-anchor": "middle" }, short(from.waitsFor.message, 30)),
      ];
    }),
    places.map((each) =>
      h(
        "a",
        { href: link("actor", { path: each.path, node: each.node }) },
        h("g", { class: "node bad" }, h("rect", { x: each.x - 92, y: each.y - 17, width: 184, height: 34, rx: 8 }), h("text", { x: each.x, y: each.y + 4, "text-anchor": "middle" }, short(each.path, 23))),
      ),
    ),
  );
}

export const running = {
  title: () => "Running handlers",
  ...fromNodes("/api/handlers"),
  body(data, route) {
    const all = answers(data, route);
    const handlers = all
      .flatMap(({ node, data }) => data.handlers.map((each) => ({ ...each, node: node || undefined })))
      .sort((one, other) => other.time - one.time);
    const rings = findCycles(handlers);
    const deadlocked = new Set(rings.flat());
    return h(
      "div",
      { class: "stack" },
      rings.length ? card(rings.length === 1 ? "Deadlock" : `${rings.length} deadlocks`, h("div", { class: "body" }, rings.map(ring))) : null,
      card(
        "Longest first",
        handlers.length
          ? table(
              [["Actor"], ["Message"], ["Duration", "number"], ["Waiting for", "wide"]],
              handlers.map((each) =>
                row(
                  link("actor", { path: each.path, node: each.node }),
                  h("td", null, actorLink(each.path, each.node), place(each.node)),
                  h("td", { class: "mono" }, each.message || "its recovery, its constructor or a hook"),
                  h("td", { class: "number" }, duration(each.time)),
                  h("td", { class: "wide" }, each.waitsFor ? [actorLink(each.waitsFor.path, each.node), " ", deadlocked.has(each) ? h("span", { class: "chip bad" }, "deadlock") : null] : ""),
                ),
              ),
            )
          : none("No handlers are running."),
        h("span", { class: "muted" }, `${number(all.reduce((sum, each) => sum + each.data.found, 0))} running`),
      ),
    );
  },
};
