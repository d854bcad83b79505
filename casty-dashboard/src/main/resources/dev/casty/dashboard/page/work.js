/** The overview's cards of schedules and pools. */
import { place } from "./nodes.js";
import { card, table } from "./parts.js";
import { h } from "./preact.js";
import { number, timestamp } from "./text.js";

function condition({ running, next }, now) {
  const [kind, text] = running ? ["accent", "running"] : next === null ? ["", "paused"] : now - next > 60_000 ? ["bad", "overdue"] : ["good", "waiting"];
  return h("span", { class: `chip ${kind}` }, text);
}

/** Every node reports every schedule, so this keeps the report that has got furthest. */
function newest(reports) {
  return reports.toSorted((one, other) => (other.last ?? 0) - (one.last ?? 0) || one.running - other.running)[0];
}

export function scheduleCard(all, now) {
  const byName = Map.groupBy(all.flatMap(({ data }) => data.schedules), (each) => each.name);
  const rows = [...byName.values()].map(newest).map((each) =>
    h(
      "tr",
      null,
      h("td", null, h("span", { class: "path" }, each.name)),
      h("td", { class: "mono wide" }, each.cron),
      h("td", null, condition(each, now)),
      h("td", { class: "wide" }, each.last === null ? "" : timestamp(each.last)),
      h("td", null, each.next === null ? "" : timestamp(each.next)),
    ),
  );
  return rows.length ? card("Schedules", table([["Name"], ["Times", "wide"], ["Status"], ["Last", "wide"], ["Next"]], rows)) : null;
}

export function poolCard(all) {
  const rows = all.flatMap(({ node, data }) =>
    data.pools.map((each) =>
      h(
        "tr",
        null,
        h("td", null, h("span", { class: "path" }, each.name), place(node)),
        h("td", { class: "number" }, `${number(each.busy)} of ${number(each.size)}`),
        h("td", { class: "number" }, number(each.queued)),
      ),
    ),
  );
  return rows.length ? card("Pools", table([["Name"], ["Busy", "number"], ["Queued", "number"]], rows)) : null;
}
