/** The overview's list of problems: the findings of all nodes, unresponsive journals and failing effects. */
import { causeOf, groupLink, groupTitle } from "./effects.js";
import { isCluster, place } from "./nodes.js";
import { card, link, none } from "./parts.js";
import { h } from "./preact.js";
import { ago, number, unbroken } from "./text.js";

/** An effect that has been failing for this long is an error instead of a warning. */
const STUCK_MILLIS = 60_000;
const SHOWN = 8;

const TARGETS = {
  circle: (target, node) => link("running", { node }),
  cluster: () => link("cluster", { node: "" }),
  node: () => link("cluster", { node: "" }),
  actor: (target, node) => link("actor", { path: target, node }),
  failure: (target, node) => link("actor", { path: target, node }),
  troubled: (target, node) => link("actors", { type: target, troubled: true, node }),
  waiting: (target, node) => link("actors", { type: target, order: "waiting", node }),
};

const ofNode = ({ node, data }) =>
  data.findings.map((each) => ({ ...each, isError: each.severity === "bad", text: each.text.replace(/^warning: /, ""), href: TARGETS[each.about]?.(each.target, node || undefined), nodes: each.about === "node" ? [] : [node] }));

function ofJournals(reports, findings) {
  // A node lists its journal's problem after its other health errors.
  const lastError = (about) => findings.findLast((each) => each.about === about && each.isError);
  const { text: cause, since } = lastError("health") ?? lastError("journal") ?? {};
  return reports.filter((each) => each.answered && each.journal && each.storedActors < 0).map((each) => ({ isError: true, text: `the journal is not responding: ${each.journal}`, cause, since, nodes: isCluster() ? [each.node] : [] }));
}

function ofEffects({ data, error }) {
  const groups = (data?.groups ?? []).filter(({ oldest }) => oldest.status !== "pending");
  const gaps = error ? [error] : (data?.gaps ?? []);
  return [
    ...groups.map((each) => ({ isError: each.oldest.status === "dead-letter" || each.oldest.age >= STUCK_MILLIS, text: groupTitle(each), cause: causeOf(each.oldest), since: each.oldest.since, href: groupLink(each), nodes: [] })),
    ...gaps.map((each) => ({ isError: false, text: `the list of effects may be incomplete: ${each}`, about: "journal", nodes: [] })),
  ];
}

const ofUnresponsive = (node) => ({ isError: false, text: "a node is not responding, or has no dashboard", href: TARGETS.cluster(), nodes: [node] });

/** Merges equal problems of different nodes, and sums their counts. */
const merge = (one, other) => ({ ...one, nodes: [...one.nodes, ...other.nodes], count: one.count && one.count + other.count, since: one.since && Math.min(one.since, other.since) });

function problem({ isError, text, cause, count, href, since, last, nodes }) {
  const when = since ? `began ${ago(since)}` : last ? `last ${ago(last)}` : "";
  return h(
    href ? "a" : "div",
    { class: "finding", href },
    h("span", { class: `chip ${isError ? "bad" : "doubtful"}` }, isError ? "error" : "warning"),
    h("span", { class: "text" }, count ? `${number(count)} ` : null, unbroken(text), when ? h("span", { class: "muted" }, ` (${when})`) : null, count ? null : nodes.map((each) => [" ", place(each)]), cause ? h("div", { class: "error" }, cause) : null),
  );
}

/** Lists errors before warnings, and likely causes before their symptoms. */
export function problems(overviews, unresponsive, { effects, nodes }) {
  // The health warning about stuck effects says less than their groups do.
  const findings = overviews.flatMap(ofNode).filter((each) => !(effects.data?.failing && each.text.startsWith("stuck deliveries")));
  const stalls = ofJournals(nodes.data?.nodes ?? [], findings);
  const { node: deaths = [], other = [] } = Object.groupBy(findings, (each) => (each.about === "node" ? "node" : "other"));
  const found = [...stalls, ...deaths, ...ofEffects(effects), ...other, ...unresponsive.map(ofUnresponsive)];
  const rows = [...Map.groupBy(found, (each) => each.text).values()].map((same) => same.reduce(merge)).sort((one, other) => other.isError - one.isError);
  if (!rows.length) {
    return card("Problems", effects.data ? h("div", { class: "body" }, h("span", { class: "allgood" }, "✓ No problems")) : none("Checking…"));
  }
  // Every node reports an unresponsive journal in several ways, so those symptoms are collapsed.
  const shown = rows.filter((each) => !stalls.length || !["health", "journal"].includes(each.about)).slice(0, SHOWN);
  const rest = rows.filter((each) => !shown.includes(each));
  return card("Problems", h("div", null, shown.map(problem), rest.length ? h("details", { class: "more" }, h("summary", null, `${number(rest.length)} more`), rest.map(problem)) : null));
}
