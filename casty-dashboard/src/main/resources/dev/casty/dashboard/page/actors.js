/** The actor list, with search, sorting, paging and navigation to children. */
import { card, filterChip, gaps, link, loaded, none, pageButton, phase, row, searchBox, table } from "./parts.js";
import { answers, fromNodes, localNode, place } from "./nodes.js";
import { h } from "./preact.js";
import { get, url } from "./requests.js";
import { number } from "./text.js";

const PAGE = 50;
/** The server doesn't page beyond this many actors. */
const MAX_ROWS = 10_000;

const toggle = (route, name, value, label) => filterChip("actors", route, name, value, label);

function pages(route, found) {
  const from = Number(route.from ?? 0);
  const next = from + PAGE;
  const button = (label, to, on) => pageButton(label, on && link("actors", { ...route, from: to || "" }));
  return [
    h("span", { class: "muted" }, found ? `${number(from + 1)} to ${number(Math.min(next, found))} of ${number(found)}` : "none"),
    h("div", { class: "chips" }, button("Previous", Math.max(0, from - PAGE), from > 0), button("Next", next, next < found && next + PAGE <= MAX_ROWS)),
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
    [["Path"], ...(showsNode ? [["Node", "wide"]] : []), ["Class", "wide"], ["Phase"], ["Handling", "wide"], ["Waiting", "number"]],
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

/** The other filters concern only actors in memory. */
const showsStored = (route) => route.stored || (route.text && !route.troubled && !route.parent && !route.type);

/** Each request searches only a part of a large journal, so this continues until a page is full. */
async function* searchStored({ text, cursor }) {
  let found = { actors: [], gaps: [], next: cursor };
  do {
    const page = await get(url("/api/search", { text, cursor: found.next }));
    const matches = [...found.actors, ...page.actors];
    found = { actors: matches, gaps: page.gaps, next: page.next, isSearching: page.next !== "" && !page.gaps.length && matches.length < PAGE };
    yield found;
  } while (found.isSearching);
}

function storedRow({ path, type, node }) {
  const href = link("actor", { path, node: localNode(path, node) });
  return row(href, h("td", null, h("a", { class: "path", href }, path), place(localNode(path, node))), h("td", null, type));
}

function storedCard(found, inMemory, route) {
  const identity = ({ path, node }) => `${localNode(path, node || route.node)} ${path}`;
  const listed = new Set(inMemory.map(identity));
  const others = found.actors.filter((each) => !listed.has(identity(each)) && listed.add(identity(each)));
  if (inMemory.length && !others.length && !found.next && !found.gaps.length) {
    return null;
  }
  return card(
    "In the journal",
    [gaps(found.gaps), others.length ? table([["Path"], ["Class"]], others.map(storedRow)) : null, found.isSearching ? none("Searching…") : others.length ? null : none("No matching actors.")],
    pageButton("First", route.cursor && link("actors", { ...route, cursor: "" })),
    pageButton("More", !found.isSearching && found.next && link("actors", { ...route, cursor: found.next })),
  );
}

export const actors = {
  title: (route) => (route.parent && route.parent !== "/" ? `Children of ${route.parent}` : "Actors"),
  ...fromNodes(
    "/api/actors",
    (route) => ({ ...route, stored: false, limit: PAGE }),
    (route) => ({ ...route, stored: false, from: 0, limit: Number(route.from ?? 0) + PAGE }),
  ),
  background: (route) => (showsStored(route) ? { stored: () => searchStored(route) } : {}),
  body(data, route, { stored }) {
    const all = answers(data, route);
    const { found, rows } = mergePages(all, route);
    return h(
      "div",
      { class: "stack" },
      h(
        "div",
        { class: "tools" },
        searchBox("actors", route, "Search path or class"),
        toggle(route, "order", "waiting", "most waiting first"),
        toggle(route, "troubled", "true", "failed"),
        toggle(route, "parent", "/", "top level"),
        toggle(route, "stored", "true", "include passivated"),
        route.type ? toggle(route, "type", route.type, `class ${route.type} ✕`) : null,
      ),
      rows.length || !stored ? card("In memory", rows.length ? rowsOf(rows, all.some((each) => each.node)) : none("No matching actors."), ...pages(route, found)) : null,
      stored ? loaded("In the journal", stored, (page) => storedCard(page, rows, route)) : null,
    );
  },
};
