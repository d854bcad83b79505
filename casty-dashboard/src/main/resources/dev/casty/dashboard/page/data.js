/** Projections, migrations and scrubs, and the card with an actor's logged events. */
import { card, link, loaded, none, pageButton, table } from "./parts.js";
import { h } from "./preact.js";
import { repairButton } from "./repair.js";
import { duration, number, timestamp } from "./text.js";

function condition({ error, percent, behind }) {
  const [kind, text] = error ? ["bad", "failing"] : percent < 100 ? ["accent", `building, ${percent}%`] : behind ? ["", "catching up"] : ["good", "up to date"];
  return [h("span", { class: `chip ${kind}` }, text), error ? h("div", { class: "error" }, error) : null];
}

const projectionRow = (each) =>
  h(
    "tr",
    null,
    h("td", { class: "mono" }, each.name),
    h("td", null, condition(each)),
    h("td", { class: "number" }, number(each.behind)),
    h("td", { class: "number" }, each.lag ? duration(each.lag) : ""),
    h("td", { class: "number" }, repairButton("rebuild", each.name, { projection: each.name })),
  );

const versionRow = ([type, version]) =>
  h("tr", null, h("td", { class: "mono" }, type), h("td", null, version), h("td", { class: "number" }, ["check-migration", "migrate"].map((action) => [" ", repairButton(action, `the states of ${type}`, { type })])));

function cards({ projections, versions }) {
  const classes = Object.entries(versions);
  return [
    card("Projections", projections.length ? table([["Name"], ["Status"], ["Events behind", "number"], ["Lag", "number"], [""]], projections.map(projectionRow)) : none("No projection has been started.")),
    card("Migrations", classes.length ? table([["Class"], ["Current version"], [""]], classes.map(versionRow)) : none("Every class has its first state version.")),
  ];
}

export function logCard({ events, next }, route) {
  const rows = events.map((each) => h("tr", null, h("td", null, timestamp(each.time)), h("td", { class: "mono" }, each.type), h("td", { class: "mono muted" }, each.position)));
  const buttons = [pageButton("Newest", route.cursor && link("actor", { ...route, cursor: "" })), pageButton("Older", next && link("actor", { ...route, cursor: next }))];
  return rows.length || route.cursor ? card("Logged events", table([["Time"], ["Event"], ["Position"]], rows), buttons) : null;
}

export const data = {
  title: () => "Data",
  urls: () => [],
  json: () => "/api/data",
  tools: () => repairButton("scrub", "the file journals", {}),
  background: () => ({ status: "/api/data" }),
  body: (all, route, { status }) => h("div", { class: "stack" }, loaded("Projections", status, cards)),
};
