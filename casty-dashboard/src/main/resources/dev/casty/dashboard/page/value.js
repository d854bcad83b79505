/** Renders actor state as a tree, and the difference between two states. */
import { h } from "./preact.js";
import { count, number } from "./text.js";

/** A value or a list of changes that needs more lines than this starts collapsed. */
const OPEN_LINES = 12;

const isObject = (value) => value !== null && typeof value === "object" && !Array.isArray(value);
const isMark = (value, mark) => isObject(value) && mark in value && Object.keys(value).length === 1;

const leaf = (value) =>
  typeof value === "string" ? h("span", { class: "text" }, value === "" ? "“”" : value) : h("span", { class: "literal" }, String(value));

/** Returns the name-value pairs of a map or a list. */
function entries(value) {
  if (Array.isArray(value)) {
    return value.map((each, i) => (isMark(each, "$more") ? ["$more", each.$more] : [String(i), each]));
  }
  return Object.entries(value);
}

function line([name, value], isList) {
  if (name === "$more") {
    return h("li", { class: "muted" }, `and ${number(value)} more`);
  }
  return h("li", null, isList ? null : h("span", { class: "key" }, `${name}: `), tree(value));
}

const lineCount = (value) => (value !== null && typeof value === "object" ? Object.values(value).reduce((sum, each) => sum + lineCount(each), 1) : 1);

/** Counts the entries of a collection, including those that the server has omitted. */
const size = (all) => all.reduce((sum, [name, value]) => sum + (name === "$more" ? value : 1), 0);

function tree(value, top = false) {
  if (isMark(value, "$hidden")) {
    return h("span", { class: "chip" }, "hidden");
  }
  if (value === null || typeof value !== "object") {
    return leaf(value);
  }
  const all = entries(value);
  if (all.length === 0) {
    return h("span", { class: "muted" }, "empty");
  }
  const lines = h("ul", { class: top ? "top" : "" }, all.map((each) => line(each, Array.isArray(value))));
  return lineCount(value) <= OPEN_LINES ? lines : h("details", null, h("summary", null, count(size(all), "entry", "entries")), lines);
}

export const valueOf = (value) => h("div", { class: "value-tree" }, tree(value, true));

const text = (value) => (isMark(value, "$hidden") ? "hidden" : typeof value === "string" ? value : JSON.stringify(value));

const change = (kind, sign, what) => h("div", { class: `change ${kind}` }, h("span", { class: "sign" }, sign), h("span", null, what));

/** Renders the changes to a field, or its whole value if there is no previous one. */
export function difference(before, after) {
  if (before === undefined || before === null || after === null || typeof before !== "object" || typeof after !== "object") {
    return before === undefined || isObject(after) || Array.isArray(after)
      ? valueOf(after)
      : change("added", "→", text(after));
  }
  const old = new Map(entries(before));
  const now = new Map(entries(after));
  const show = Array.isArray(after) ? (name, value) => text(value) : (name, value) => `${name}: ${text(value)}`;
  const changes = [];
  for (const [name, value] of now) {
    if (name !== "$more" && text(old.get(name) ?? null) !== text(value)) {
      changes.push(change("added", old.has(name) ? "→" : "+", show(name, value)));
    }
  }
  for (const [name, value] of old) {
    if (name !== "$more" && !now.has(name)) {
      changes.push(change("removed", "−", show(name, value)));
    }
  }
  if (changes.length > OPEN_LINES) {
    return h("details", null, h("summary", null, `${number(changes.length)} changes`), changes);
  }
  return changes.length ? changes : h("span", { class: "muted" }, "changed in a hidden or omitted part");
}
