/** The stored sagas, grouped by their current step. */
import { actorLink, card, facts, gaps, loaded, none, table } from "./parts.js";
import { h } from "./preact.js";
import { repairButton } from "./repair.js";
import { get } from "./requests.js";
import { ago, number } from "./text.js";

const PHASES = { running: "accent", completed: "good", undoing: "doubtful", undone: "" };
const SHOWN_SAGAS = 3;

function sagaLinks({ oldest, count }) {
  const links = oldest.map((path) => h("div", null, actorLink(path)));
  const rest = links.slice(SHOWN_SAGAS);
  return [links.slice(0, SHOWN_SAGAS), rest.length ? h("details", null, h("summary", { class: "muted" }, count > oldest.length ? `the next ${rest.length}` : `${rest.length} more`), rest) : null];
}

const groupRow = (group) =>
  h(
    "tr",
    null,
    h("td", null, h("span", { class: `chip ${PHASES[group.phase]}` }, group.phase)),
    h("td", { class: "mono" }, group.step),
    h("td", { class: "number" }, number(group.count)),
    h("td", null, ago(group.since)),
    h("td", null, sagaLinks(group)),
  );

function groupCards({ groups, gaps: reasons }) {
  const types = [...new Set(groups.map((each) => each.type))];
  const heads = [["Phase"], ["Step"], ["Sagas", "number"], ["Oldest since"], ["Oldest"]];
  return [gaps(reasons), types.length ? types.map((type) => card(type, table(heads, groups.filter((each) => each.type === type).map(groupRow)))) : card("Sagas", none("No saga is stored."))];
}

const statusOf = (stored) => stored?.fields.find((each) => each.name === "sagaProgress")?.value?.status;

/** Shows the position in an actor's stored state, if it is a saga. */
export function sagaCard(stored) {
  const status = statusOf(stored);
  const phase = status?.phase.toLowerCase();
  return status ? card("Saga", h("div", { class: "body" }, facts([["Phase", h("span", { class: `chip ${PHASES[phase]}` }, phase)], ["Step", status.step], ["Since", ago(Date.parse(status.since))], ["Completed steps", status.completed.join(", ")], ["Reason", status.reason]]))) : null;
}

/** Returns the repair buttons for an actor's stored state, if it is a saga. */
export const sagaButtons = (stored) =>
  ["RUNNING", "UNDOING"].includes(statusOf(stored)?.phase) ? ["resume-saga", "cancel-saga", "abort-saga"].map((action) => repairButton(action, stored.path, { actor: stored.path })) : null;

/** Counting reads every saga, so it happens once for each visit. */
async function* scan() {
  yield await get("/api/sagas");
}

export const sagas = {
  title: () => "Sagas",
  urls: () => [],
  json: () => "/api/sagas",
  background: () => ({ overview: scan }),
  body: (all, route, { overview }) => h("div", { class: "stack" }, loaded("Sagas", overview, groupCards)),
};
