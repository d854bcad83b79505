/** The overview of problems, totals and metrics, for one node or the whole cluster. */
import { eventChart, metricCharts, timeRange, total } from "./metrics.js";
import { answers, fromNodes, place, unresponsiveNodes } from "./nodes.js";
import { card, filterChip, link, none, row, sum, table } from "./parts.js";
import { h } from "./preact.js";
import { problems } from "./problems.js";
import { url } from "./requests.js";
import { bytes, count, duration, number } from "./text.js";
import { poolCard, scheduleCard } from "./work.js";

const RANGES = { 5: "5 min", 15: "15 min", 60: "1 h" };

const withRange = (route) => ({ ...route, minutes: RANGES[route.minutes] ? route.minutes : "15" });

const tile = (label, value, { small, href, bad } = {}) =>
  h(
    href ? "a" : "div",
    { class: `tile ${bad ? "bad" : ""}`, href },
    h("div", { class: "label" }, label),
    h("div", { class: "value" }, value),
    small ? h("div", { class: "small" }, small) : null,
  );

/** Sums the actor classes of all nodes, including those that have failed and have no actor in memory. */
function classesOf(all) {
  const reports = all.flatMap(({ data }) => [...data.classes, ...Object.entries(data.failures ?? {}).map(([name, failures]) => ({ name, failures }))]);
  const totals = (same) => Object.fromEntries(["actors", "waiting", "troubled", "failures"].map((key) => [key, sum(same, (each) => each[key] ?? 0)]));
  return [...Map.groupBy(reports, (each) => each.name)].map(([name, same]) => ({ name, ...totals(same) })).sort((one, other) => other.actors - one.actors);
}

function classTable(classes) {
  const max = Math.max(...classes.map((each) => each.actors), 1);
  return table(
    [["Class"], ["Actors", "number"], ["Waiting", "number"], ["Restarting", "number wide"], ["Failures (1 h)", "number"]],
    classes.map((each) =>
      row(
        link("actors", { type: each.name }),
        h("td", null, h("a", { class: "path", href: link("actors", { type: each.name }) }, each.name), h("span", { class: "bar", style: { width: `${(100 * each.actors) / max}%` } })),
        h("td", { class: "number" }, number(each.actors)),
        h("td", { class: "number" }, number(each.waiting)),
        h("td", { class: "number wide" }, number(each.troubled)),
        h("td", { class: "number" }, number(each.failures)),
      ),
    ),
  );
}

const journals = (all) =>
  table(
    [["Journal"], ["Actors", "number"], ["Size", "number wide"], ["Live data", "number wide"], ["Free space", "number"]],
    all.map(({ node, data: { journal } }) =>
      h(
        "tr",
        null,
        h("td", null, h("span", { class: "path" }, journal.place || "in memory"), place(node)),
        h("td", { class: "number" }, number(journal.states)),
        h("td", { class: "number wide" }, journal.segments ? bytes(journal.bytes) : ""),
        h("td", { class: "number wide" }, journal.segments ? bytes(journal.neededBytes) : ""),
        h("td", { class: "number" }, journal.roomBytes >= 0 ? bytes(journal.roomBytes) : ""),
      ),
    ),
  );

function journalCard(all, reports) {
  const written = all.filter((each) => each.data.journal);
  const isShared = reports.some((each) => each.sharedJournal);
  return written.length ? card("Journals", journals(isShared ? [{ ...written[0], node: "" }] : written)) : null;
}

function effectTiles(page) {
  const oldest = page?.groups.find((each) => each.oldest.status !== "dead-letter")?.oldest;
  const details = [page?.failing ? `${number(page.failing)} failing` : "", oldest?.age >= 1000 ? `oldest ${duration(oldest.age)}` : ""];
  return [
    tile("Pending effects", page ? number(page.pending + page.failing) : "…", { href: link("effects"), small: details.filter(Boolean).join(", "), bad: page?.failing > 0 }),
    tile("Dead letters", page ? number(page.deadLetters) : "…", { href: link("effects", { status: "dead-letter" }), small: "to resend or drop", bad: page?.deadLetters > 0 }),
  ];
}

function charts(all, events, route, now) {
  const range = timeRange(route.minutes, now);
  const { throughput, latency, oldest } = metricCharts(all.map(({ data }) => data.metrics), range);
  return h("div", { class: "charts" }, throughput, latency, eventChart(events, range), oldest);
}

export const overview = {
  title: () => "Overview",
  tools: (route) => h("div", { class: "chips", "aria-label": "Time range" }, Object.entries(RANGES).map(([minutes, label]) => filterChip("overview", withRange(route), "minutes", minutes, label))),
  ...fromNodes("/api/overview", withRange),
  background: ({ node }) => ({ effects: url("/api/effects", { node, limit: 1 }), nodes: "/api/nodes" }),
  body(data, route, background) {
    const all = answers(data, route);
    const now = all[0]?.data.time ?? Date.now();
    const classes = classesOf(all);
    const events = { slots: all.flatMap((each) => each.data.events.slots) };
    const failures = total(events, "failure", timeRange(60, now).from);
    return h(
      "div",
      { class: "stack" },
      problems(all, unresponsiveNodes(data, route), background),
      h(
        "div",
        { class: "tiles" },
        tile("Actors in memory", number(sum(all, (each) => each.data.actors)), { href: link("actors"), small: all[0]?.node ? `on ${count(all.length, "node", "nodes")}` : count(classes.length, "class", "classes") }),
        tile("Messages waiting", number(sum(classes, (each) => each.waiting)), { href: link("actors", { order: "waiting" }), small: `${count(sum(all, (each) => each.data.running), "handler", "handlers")} running` }),
        effectTiles(background.effects.data),
        tile("Failures", number(failures), { href: link("failures"), small: "in the last hour", bad: failures > 0 }),
        tile("Heap", bytes(sum(all, (each) => each.data.heap.used)), { small: `of ${bytes(sum(all, (each) => each.data.heap.most))}` }),
      ),
      charts(all, events, withRange(route), now),
      card("Classes", classes.length ? classTable(classes) : none("No actors are in memory.")),
      scheduleCard(all, now),
      poolCard(all),
      journalCard(all, background.nodes.data?.nodes ?? []),
    );
  },
};
