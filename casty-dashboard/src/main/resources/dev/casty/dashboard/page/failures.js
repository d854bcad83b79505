/** The view of recent failures and dead letters. */
import { actorLink, card, none } from "./parts.js";
import { eventChart, kindName, timeRange } from "./metrics.js";
import { answers, fromNodes, place } from "./nodes.js";
import { h } from "./preact.js";
import { ago, clock, number } from "./text.js";

const CHIPS = { failure: "bad", "dead-letter": "doubtful", other: "" };

const event = (each, node) =>
  h(
    "div",
    { class: "step" },
    h("div", { title: clock(each.time) }, ago(each.time), each.count > 1 ? h("div", { class: "muted" }, `${number(each.count)} times since ${clock(each.first)}`) : null),
    h(
      "div",
      null,
      h("div", { class: "chips" }, h("span", { class: `chip ${CHIPS[each.kind]}` }, kindName(each.kind)), actorLink(each.path, each.node || node), place(each.node), each.message ? h("span", { class: "mono muted" }, each.message) : null),
      each.details ? h("details", null, h("summary", null, each.what), h("pre", null, each.details)) : h("div", null, each.what),
    ),
  );

export const eventList = (events, node) => h("div", null, events.map((each) => event(each, node)));

export const failures = {
  title: () => "Failures",
  ...fromNodes("/api/events"),
  body(data, route) {
    const all = answers(data, route);
    const counts = { slots: all.flatMap((each) => each.data.counts.slots) };
    const last = all.flatMap(({ node, data }) => data.last.map((each) => ({ ...each, node }))).sort((one, other) => other.time - one.time);
    return h(
      "div",
      { class: "stack" },
      eventChart(counts, timeRange(60, Date.now())),
      card("Recent events", last.length ? eventList(last) : none("No failures since the dashboard was started.")),
    );
  },
};
