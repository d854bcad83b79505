/** The stored sagas, grouped by their current step, and those that wait for an operator. */
import { actorLink, card, facts, gaps, loaded, none, table } from "./parts.js";
import { h } from "./preact.js";
import { repairButton } from "./repair.js";
import { get } from "./requests.js";
import { ago, number } from "./text.js";

const PHASES = { running: "accent", completed: "good", undoing: "doubtful", undone: "" };
const SHOWN_SAGAS = 3;
/** SagaStatus.NEEDS_OPERATOR */
const NEEDS_OPERATOR = "waits for an operator: ";

const phaseChip = (phase) => h("span", { class: `chip ${PHASES[phase]}` }, phase);

function sagaLinks({ oldest, count }) {
  const links = oldest.map((path) => h("div", null, actorLink(path)));
  const rest = links.slice(SHOWN_SAGAS);
  return [links.slice(0, SHOWN_SAGAS), rest.length ? h("details", null, h("summary", { class: "muted" }, count > oldest.length ? `the next ${rest.length}` : `${rest.length} more`), rest) : null];
}

const groupRow = (group) =>
  h(
    "tr",
    null,
    h("td", null, phaseChip(group.phase)),
    h("td", { class: "mono" }, group.step),
    h("td", { class: "number" }, number(group.count)),
    h("td", null, ago(group.since)),
    h("td", null, sagaLinks(group)),
  );

const waitingRow = (saga) =>
  h("tr", null, h("td", null, actorLink(saga.path)), h("td", null, phaseChip(saga.phase)), h("td", { class: "mono" }, saga.step), h("td", null, ago(saga.since)), h("td", null, saga.reason));

function waitingCard(waiting, count) {
  const heads = [["Saga"], ["Phase"], ["Step"], ["Since"], ["Reason"]];
  const total = count > waiting.length ? `the oldest ${waiting.length} of ${number(count)}` : number(count);
  return count ? card("Waiting for an operator", table(heads, waiting.map(waitingRow)), h("span", { class: "chip bad" }, total)) : null;
}

function groupCards({ groups, waiting, waitingCount, gaps: reasons }) {
  const types = [...new Set(groups.map((each) => each.type))];
  const heads = [["Phase"], ["Step"], ["Sagas", "number"], ["Oldest since"], ["Oldest"]];
  return [gaps(reasons), waitingCard(waiting, waitingCount), types.length ? types.map((type) => card(type, table(heads, groups.filter((each) => each.type === type).map(groupRow)))) : card("Sagas", none("No saga is stored."))];
}

const statusOf = (stored) => stored?.fields.find((each) => each.name === "sagaProgress")?.value?.status;

const needsOperator = (status) => status.reason.startsWith(NEEDS_OPERATOR);

/** A step that keeps failing is retried without a decision, and a saga that is being undone needs none to undo it. */
function decisions(path, status, isFailing) {
  const waits = needsOperator(status);
  const actions = [waits && "retry-step", "skip-step", status.phase === "RUNNING" && "undo-saga"].filter(Boolean);
  const buttons = actions.map((action) => repairButton(action, path, { actor: path, step: status.step }));
  return waits || (isFailing && status.step) ? [h("span", { class: "chip bad" }, waits ? "waits for an operator" : "failing"), buttons] : null;
}

/** Shows the position in an actor's stored state, if it is a saga. */
export function sagaCard(stored, effects) {
  const status = statusOf(stored);
  if (!status) {
    return null;
  }
  const position = facts([["Phase", phaseChip(status.phase.toLowerCase())], ["Step", status.step], ["Since", ago(Date.parse(status.since))], ["Completed steps", status.completed.join(", ")], ["Reason", status.reason.replace(NEEDS_OPERATOR, "")]]);
  return card("Saga", h("div", { class: "body" }, position), decisions(stored.path, status, effects?.failing > 0));
}

/** Returns the repair buttons for an actor's stored state, if it is a saga that continues by itself. */
export function sagaButtons(stored) {
  const status = statusOf(stored);
  const isActive = ["RUNNING", "UNDOING"].includes(status?.phase) && !needsOperator(status);
  return isActive ? ["resume-saga", "cancel-saga", "abort-saga"].map((action) => repairButton(action, stored.path, { actor: stored.path })) : null;
}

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
