/** The overview of problems and totals, for one node or the whole cluster. */
import { card, link, none, row, table } from "./parts.js";
import { chart, legend, total } from "./chart.js";
import { answers, fromNodes, place, unresponsiveNodes } from "./nodes.js";
import { h } from "./preact.js";
import { ago, bytes, count, number, unbroken } from "./text.js";

const TARGETS = {
  circle: (target, node) => link("running", { node }),
  cluster: () => link("cluster", { node: "" }),
  actor: (target, node) => link("actor", { path: target, node }),
  failure: (target, node) => link("actor", { path: target, node }),
  troubled: (target, node) => link("actors", { type: target, troubled: true, node }),
  waiting: (target, node) => link("actors", { type: target, order: "waiting", node }),
};

function finding({ severity, text, count: times, about, target, since, nodes }) {
  const href = TARGETS[about]?.(target, nodes[0] || undefined);
  return h(
    href ? "a" : "div",
    { class: "finding", href },
    h("span", { class: `chip ${severity}` }, severity === "bad" ? "wrong" : "doubtful"),
    h("span", { class: "text" }, times ? `${number(times)} ` : null, unbroken(text), since ? h("span", { class: "muted" }, ` (${ago(since)})`) : null, times ? null : place(nodes.join(", "))),
  );
}

/** Merges equal findings from different nodes, and sums their counts. */
function mergeFindings(one, other) {
  return { ...one, nodes: [...one.nodes, ...other.nodes], count: one.count && one.count + other.count, since: one.since && Math.min(one.since, other.since) };
}

/** Returns the findings of all nodes, most severe first. */
function findings(all, unresponsive) {
  const byText = new Map();
  const add = (each) => byText.set(each.text, byText.has(each.text) ? mergeFindings(byText.get(each.text), each) : each);
  all.forEach(({ node, data }) => data.findings.forEach((each) => add({ ...each, nodes: [node] })));
  unresponsive.forEach((node) => add({ severity: "doubtful", text: "nothing is known of a node that has no dashboard, or does not answer", about: "cluster", nodes: [node] }));
  const isBad = (each) => each.severity === "bad";
  return [...byText.values()].sort((one, other) => isBad(other) - isBad(one));
}

const tile = (label, value, { small, href, bad } = {}) =>
  h(
    href ? "a" : "div",
    { class: `tile ${bad ? "bad" : ""}`, href },
    h("div", { class: "label" }, label),
    h("div", { class: "value" }, value),
    small ? h("div", { class: "small" }, small) : null,
  );

const sum = (all, of) => all.reduce((subtotal, each) => subtotal + of(each), 0);

/** Sums the actor classes of all nodes, and sorts them by number of actors. */
function classesOf(all) {
  const byName = new Map();
  for (const each of all.flatMap(({ data }) => data.classes)) {
    const known = byName.get(each.name) ?? { name: each.name, actors: 0, waiting: 0, troubled: 0 };
    byName.set(each.name, { name: each.name, actors: known.actors + each.actors, waiting: known.waiting + each.waiting, troubled: known.troubled + each.troubled });
  }
  return [...byName.values()].sort((one, other) => other.actors - one.actors);
}

function classTable(classes) {
  const max = Math.max(...classes.map((each) => each.actors), 1);
  return table(
    [["Class"], ["Actors", "number"], ["Waiting", "number"], ["Failed", "number"]],
    classes.map((each) =>
      row(
        link("actors", { type: each.name }),
        h("td", null, h("a", { class: "path", href: link("actors", { type: each.name }) }, each.name), h("span", { class: "bar", style: { width: `${(100 * each.actors) / max}%` } })),
        h("td", { class: "number" }, number(each.actors)),
        h("td", { class: "number" }, number(each.waiting)),
        h("td", { class: "number" }, number(each.troubled)),
      ),
    ),
  );
}

const journals = (all) =>
  table(
    [["Journal"], ["States", "number"], ["Size", "number"], ["Needed", "number wide"], ["Room left", "number"]],
    all.map(({ node, data: { journal } }) =>
      h(
        "tr",
        null,
        h("td", null, h("span", { class: "path" }, journal.place || "in memory"), place(node)),
        h("td", { class: "number" }, number(journal.states)),
        h("td", { class: "number" }, journal.segments ? bytes(journal.bytes) : ""),
        h("td", { class: "number wide" }, journal.segments ? bytes(journal.neededBytes) : ""),
        h("td", { class: "number" }, journal.roomBytes >= 0 ? bytes(journal.roomBytes) : ""),
      ),
    ),
  );

export const overview = {
  title: () => "Overview",
  ...fromNodes("/api/overview"),
  body(data, route) {
    const all = answers(data, route);
    const classes = classesOf(all);
    const events = { slots: all.flatMap((each) => each.data.events.slots) };
    const failures = total(events, "failure");
    const letters = total(events, "dead-letter");
    const found = findings(all, unresponsiveNodes(data, route));
    const written = all.filter((each) => each.data.journal);
    return h(
      "div",
      { class: "stack" },
      card("Needs a look", found.length ? h("div", null, found.map(finding)) : h("div", { class: "body" }, h("span", { class: "allgood" }, "✓ Nothing: all actors go on, and the system can serve."))),
      h(
        "div",
        { class: "tiles" },
        tile("Actors", number(sum(all, (each) => each.data.actors)), { href: link("actors"), small: all[0]?.node ? `on ${count(all.length, "node", "nodes")}` : count(classes.length, "class", "classes") }),
        tile("Messages waiting", number(sum(classes, (each) => each.waiting)), { href: link("actors", { order: "waiting" }) }),
        tile("Handlers running", number(sum(all, (each) => each.data.running)), { href: link("running") }),
        tile("Failures", number(failures), { href: link("failures"), small: "in the last hour", bad: failures > 0 }),
        tile("Dead letters", number(letters), { href: link("failures"), small: "in the last hour" }),
        tile("Heap", bytes(sum(all, (each) => each.data.heap.used)), { small: `of ${bytes(sum(all, (each) => each.data.heap.most))}` }),
      ),
      card("Events", h("div", { class: "body" }, chart(events)), legend(events)),
      card("Classes", classes.length ? classTable(classes) : none("There are no actors.")),
      written.length ? card("Journals", journals(written)) : null,
    );
  },
};
