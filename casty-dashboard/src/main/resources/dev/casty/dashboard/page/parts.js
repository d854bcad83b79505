/** Components that several views share. Data from the system is always rendered as text, never as markup. */
import { h } from "./preact.js";
import { withoutEmpty } from "./requests.js";

const route = () => new URLSearchParams(location.hash.split("?")[1]);

/** Returns the selected node, or an empty string for all nodes. */
export const selectedNode = () => route().get("node") ?? "";

/** Returns a link to a view, which keeps the selected node unless the parameters name another. */
export const link = (view, params = {}) => {
  const all = { ...params, node: params.node ?? selectedNode() };
  const query = new URLSearchParams(withoutEmpty(all));
  return `#/${view}${query.size ? `?${query}` : ""}`;
};

export const actorLink = (path, node) =>
  h("a", { class: "path mono", href: path.startsWith("/projection:") ? link("data", {}) : link("actor", { path, node }) }, path);

export const card = (title, content, ...beside) =>
  h("section", { class: "card" }, title || beside.length ? h("header", null, h("h2", null, title), h("span", { class: "grow" }), beside) : null, content);

export const none = (text) => h("p", { class: "none" }, text);

export const collapsed = (summary, content) => h("details", { class: "more" }, h("summary", null, summary), content);

const PHASES = { running: "good", failed: "bad", restarting: "bad", backing_off: "bad" };

export const phase = (name) => h("span", { class: `chip ${PHASES[name] ?? ""}` }, name.replace("_", " "));

/** A table row that follows its link when it is clicked anywhere. */
export const row = (href, ...cells) =>
  h(
    "tr",
    {
      class: "link",
      onClick: (event) => {
        if (!event.target.closest("a, button") && !String(getSelection())) {
          location.hash = href;
        }
      },
    },
    cells,
  );

export const table = (heads, rows) =>
  h(
    "div",
    { class: "scroll" },
    h(
      "table",
      null,
      h("thead", null, h("tr", null, heads.map(([text, kind]) => h("th", { class: kind ?? "", scope: "col" }, text)))),
      h("tbody", null, rows),
    ),
  );

export const facts = (pairs) =>
  h(
    "dl",
    { class: "facts" },
    pairs.filter(([, value]) => value !== null && value !== "").flatMap(([name, value]) => [h("dt", null, name), h("dd", null, value)]),
  );

export const sum = (all, of) => all.reduce((subtotal, each) => subtotal + of(each), 0);

/** Renders the result of a background request, or a card that says why there is none. */
export const loaded = (title, { data, error }, content) => (data === undefined ? card(title, none(error ? `Not available: ${error}` : "Loading…")) : content(data));

/** Warns that a list may be incomplete. */
export const gaps = (reasons) => reasons.map((each) => h("div", { class: "finding" }, h("span", { class: "chip doubtful" }, "incomplete"), h("span", { class: "text" }, each)));

const firstPage = (view, params, changed) => link(view, { ...params, from: "", cursor: "", ...changed });

let debounce;

export const searchBox = (view, params, label) =>
  h("input", {
    type: "search",
    class: "search",
    placeholder: label,
    "aria-label": label,
    // A refresh must not overwrite what the user is typing.
    ref: (input) => {
      if (input && input !== document.activeElement) {
        input.value = params.text ?? "";
      }
    },
    onInput: ({ target: { value: text } }) => {
      clearTimeout(debounce);
      debounce = setTimeout(() => location.replace(firstPage(view, params, { text })), 200);
    },
  });

/** A chip that sets a parameter of the view, or clears it if it is set. */
export function filterChip(view, params, name, value, label) {
  const isSet = params[name] === value;
  return h("a", { class: `chip ${isSet ? "accent" : ""}`, href: firstPage(view, params, { [name]: isSet ? "" : value }), "aria-pressed": String(isSet), role: "button" }, label);
}

/** A link to another page of a list, which is disabled if there is no target. */
export const pageButton = (label, href) => h("a", { class: "button small", ...(href ? { href } : { disabled: true, "aria-disabled": "true" }) }, label);
