/** The actor list, with search, sorting, paging and navigation to children. */
import { card, link, none, phase, row, table } from "./parts.js";
import { answers, fromNodes } from "./nodes.js";
import { h } from "./preact.js";
import { number } from "./text.js";

const PAGE = 50;
/** The server doesn't page beyond this many actors. */
const MAX_ROWS = 10_000;

const change = (route, changed) => link("actors", { ...route, from: "", ...changed });

function search(route) {
  let debounce;
  return h("input", {
    type: "search",
    class: "search",
    placeholder: "Search path or class",
    "aria-label": "Search path or class",
    value: route.text ?? "",
    onInput: (event) => {
      clearTimeout(debounce);
      const text = event.target.value;
      debounce = setTimeout(() => location.replace(change(route, { text })), 200);
    },
  });
}

const toggle = (route, name, value, label) =>
  h("a", { class: `chip ${route[name] === value ? "accent" : ""}`, href: change(route, { [name]: route[name] === value ? "" : value }), "aria-pressed": String(route[name] === value), role: "button" }, label);

function pages(route, found) {
  const from = Number(route.from ?? 0);
  const next = from + PAGE;
  const button = (label, to, on) => h("a", { class: "button", ...(on ? { href: link("actors", { ...route, from: to || "" }) } : { disabled: true, "aria-disabled": "true" }) }, label);
  return [
    h("span", { class: "muted" }, found ? `${number(from + 1)} to ${number(Math.min(next, found))} of ${number(found)}` : "none"),
    button("Back", Math.max(0, from - PAGE), from > 0),
    button("Next", next, next < found && next + PAGE <= MAX_ROWS),
  ];
}

/** Merges the results of several nodes into one page. Each node returns all its rows up to the end of that page. */
function mergePages(all, route) {
  const rows = all.flatMap(({ node, data }) => data.actors.map((actor) => ({ ...actor, node })));
  const found = all.reduce((sum, each) => sum + each.data.found, 0);
  if (all.length === 1 && all[0].node === "") {
    return { found, rows };
  }
  const byPath = (one, other) => (one.path < other.path ? -1 : one.path > other.path ? 1 : 0);
  rows.sort(route.order === "waiting" ? (one, other) => other.waiting - one.waiting || byPath(one, other) : byPath);
  const from = Number(route.from ?? 0);
  return { found, rows: rows.slice(from, from + PAGE) };
}

const rowsOf = (actors, showsNode) =>
  table(
    [["Path"], ...(showsNode ? [["Node", "wide"]] : []), ["Class", "wide"], ["Phase"], ["At hand", "wide"], ["Waiting", "number"]],
    actors.map((each) => {
      const href = link("actor", { path: each.path, node: each.node || undefined });
      return row(
        href,
        h("td", null, h("a", { class: "path", href }, each.path), " ", each.children ? h("a", { class: "chip", href: link("actors", { parent: each.path, node: each.node || undefined }) }, "children") : null),
        showsNode ? h("td", { class: "wide mono" }, each.node) : null,
        h("td", { class: "wide" }, each.type),
        h("td", null, phase(each.phase)),
        h("td", { class: "wide mono" }, each.message),
        h("td", { class: "number" }, number(each.waiting)),
      );
    }),
  );

export const actors = {
  title: (route) => (route.parent && route.parent !== "/" ? `Children of ${route.parent}` : "Actors"),
  ...fromNodes(
    "/api/actors",
    (route) => ({ ...route, limit: PAGE }),
    (route) => ({ ...route, from: 0, limit: Number(route.from ?? 0) + PAGE }),
  ),
  body(data, route) {
    const all = answers(data, route);
    const { found, rows } = mergePages(all, route);
    return h(
      "div",
      { class: "stack" },
      h(
        "div",
        { class: "tools" },
        search(route),
        toggle(route, "order", "waiting", "most waiting first"),
        toggle(route, "troubled", "true", "failed"),
        toggle(route, "parent", "/", "top level"),
        route.type ? toggle(route, "type", route.type, `class ${route.type} ✕`) : null,
      ),
      card("", rows.length ? rowsOf(rows, all.some((each) => each.node)) : none("No actor is like that."), ...pages(route, found)),
    );
  },
};
