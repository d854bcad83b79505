/** Components that several views share. Data from the system is always rendered as text, never as markup. */
import { h } from "./preact.js";

const route = () => new URLSearchParams(location.hash.split("?")[1]);

/** Returns the selected node, or an empty string for all nodes. */
export const selectedNode = () => route().get("node") ?? "";

/** Returns a link to a view, which keeps the selected node unless the parameters name another. */
export const link = (view, params = {}) => {
  const all = { ...params, node: params.node ?? selectedNode() };
  const query = new URLSearchParams(Object.entries(all).filter(([, value]) => value !== "" && value != null));
  return `#/${view}${query.size ? `?${query}` : ""}`;
};

export const actorLink = (path, node) =>
  h("a", { class: "path mono", href: link("actor", { path, node }) }, path);

export const card = (title, content, ...beside) =>
  h("section", { class: "card" }, title || beside.length ? h("header", null, h("h2", null, title), h("span", { class: "grow" }), beside) : null, content);

export const none = (text) => h("p", { class: "none" }, text);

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
