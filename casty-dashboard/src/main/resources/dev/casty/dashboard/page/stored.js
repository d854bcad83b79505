/** The cards that show what the journal stores for an actor: its fields, history, requests and events. */
import { card, collapsed, facts, none, table } from "./parts.js";
import { h } from "./preact.js";
import { ahead, bytes, count, number, timestamp } from "./text.js";
import { difference, valueOf } from "./value.js";

const SHOWN_ENTRIES = 10;

/** A snapshot stores the behavior stack even if it is empty. */
const isUnusedInternal = ({ name, value }) => name.startsWith("@") && value?.length === 0;

export function stateCard(fields, note, source) {
  const values = facts(fields.filter((each) => !isUnusedInternal(each)).map((each) => [h("span", { title: each.type }, each.name), valueOf(each.value)]));
  return card("State", fields.length ? h("div", { class: "body" }, values, note ? h("p", { class: "muted" }, note) : null) : none(note || "The actor has no fields."), h("span", { class: "muted" }, source));
}

function entry(step, before) {
  const shown = step.changed.filter((each) => !(step.whole && isUnusedInternal(each)));
  const changed = shown.map((each) => h("div", { class: "field" }, h("span", { class: "mono muted" }, each.name), h("div", null, difference(step.whole ? undefined : before.get(each.name), each.value))));
  step.changed.forEach((each) => before.set(each.name, each.value));
  return h(
    "div",
    { class: "step", key: step.number },
    h("div", null, step.time ? h("time", null, timestamp(step.time)) : null, h("div", { class: "muted" }, `#${number(step.number)} · ${step.whole ? "snapshot" : bytes(step.bytes)}`)),
    h(
      "div",
      null,
      h("div", { class: "chips" }, step.message ? h("b", { class: "mono" }, step.message) : h("span", { class: "muted" }, changed.length ? "no message recorded" : "bookkeeping"), step.parts.map((each) => h("span", { class: "chip" }, each))),
      changed,
      step.note ? h("p", { class: "muted" }, step.note) : null,
    ),
  );
}

export function historyCard({ history }) {
  const before = new Map();
  const entries = history.map((each) => entry(each, before)).reverse();
  const older = entries.slice(SHOWN_ENTRIES);
  return card("History", h("div", null, entries.slice(0, SHOWN_ENTRIES), older.length ? collapsed(count(older.length, "older entry", "older entries"), older) : null), h("span", { class: "muted" }, "since the last snapshot, newest first"));
}

const listing = (title, heads, rows) => (rows.length ? card("", collapsed(`${title} (${number(rows.length)})`, table(heads.map((each) => [each]), rows.toReversed().map((cells) => h("tr", null, cells.map((each) => h("td", null, each))))))) : null);

export const requestsCard = ({ requests }) =>
  listing("Remembered requests", ["Message", "Deduplicated by", "Outcome", "Expires"], requests.map((each) => [each.message, each.kind, each.outcome, each.expires ? ahead(each.expires) : "never"]));

export const eventsCard = ({ events }) => listing("Retained events", ["Event", "Position"], events.map((each) => [each.type, each.position]));
