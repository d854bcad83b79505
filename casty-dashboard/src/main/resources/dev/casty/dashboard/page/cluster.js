/** The cluster view: members, replication status and membership changes. */
import { card, collapsed, facts, link, loaded, none, row, table } from "./parts.js";
import { timeRange, total } from "./metrics.js";
import { updateMembers } from "./nodes.js";
import { h } from "./preact.js";
import { ago, count, duration, number, shortDuration } from "./text.js";

const SHOWN_CHANGES = 10;

/** Draws each node's share of the hash ring as one arc, although it consists of many small ranges. */
function ring(members) {
  const alive = members.filter((each) => each.share > 0);
  const circumference = 2 * Math.PI * 40;
  let offset = 0;
  return h(
    "svg",
    { class: "ring", viewBox: "0 0 100 100", role: "img", "aria-label": alive.map((each) => `${each.address} ${Math.round(100 * each.share)} %`).join(", ") },
    alive.map((each, i) => {
      const part = h("circle", { class: `part part-${i % 8}`, cx: 50, cy: 50, r: 40, "stroke-dasharray": `${Math.max(0, each.share * circumference - 1.5)} ${circumference}`, "stroke-dashoffset": -offset * circumference }, h("title", null, `${each.address}: ${Math.round(100 * each.share)} %`));
      offset += each.share;
      return part;
    }),
  );
}

/** Shows nothing for a node that has only the default role. */
function roles(names = ["main"]) {
  return names.join() === "main" ? null : (names.length ? names : ["client"]).map((each) => h("span", { class: "chip", title: "Role" }, each));
}

const member = (each, report, own, i) => {
  const href = link("overview", { node: each.address });
  return row(
    href,
    h("td", null, h("a", { class: "path address", href }, h("span", { class: `dot part-${i % 8}` }), h("span", null, each.address)), " ", each.founder ? h("span", { class: "chip" }, "founder") : null, roles(report?.roles), report?.zone ? h("span", { class: "chip", title: "Zone" }, `zone ${report.zone}`) : null, each.address === own ? h("span", { class: "chip accent" }, "this node") : null),
    h("td", null, each.alive ? h("span", { class: `chip ${report?.ready === false ? "bad" : "good"}` }, report?.ready === false ? "not ready" : "alive") : h("span", { class: "chip bad" }, "unreachable")),
    h("td", { class: "number" }, report ? number(report.actors) : ""),
    h("td", { class: "number wide" }, report ? number(report.classes.reduce((sum, one) => sum + one.waiting, 0)) : ""),
    h("td", { class: "number wide" }, report ? number(total(report.events, "failure", timeRange(60, report.time).from)) : ""),
    h("td", { class: "number wide" }, each.alive ? `${Math.round(100 * each.share)} %` : ""),
  );
};

const lease = (millis) => (millis === null ? "none" : millis > 0 ? `${shortDuration(millis)} left` : h("span", { class: "chip bad" }, "expired"));

function process(each) {
  const details = each.answered ? [["Version", each.version || "unknown"], ["Uptime", duration(each.uptime)], ["Lease", lease(each.lease)], ["Journal", each.journal || "none"]] : [];
  return h("div", { class: "tile" }, h("h2", { class: "mono" }, each.node), facts(details), each.problems.map((text) => h("p", { class: "error" }, text)));
}

const add = (sums, node, amount) => sums.set(node, (sums.get(node) ?? 0) + amount);

/** The replication status per node. A replica's lag is reported by the owners, so it is summed over all reports. */
function replicated(members, reports) {
  const behind = new Map();
  const missing = new Map();
  for (const each of reports.filter((report) => report?.replicated)) {
    each.replicated.replicas.forEach((copy) => add(behind, copy.node, copy.behind));
    each.replicated.missing.forEach((copy) => add(missing, copy.node, copy.actors));
  }
  return [
    [...missing].map(([node, actors]) => h("div", { class: "finding" }, h("span", { class: "chip doubtful" }, "missing"), h("span", null, `${count(actors, "replica", "replicas")} ${node ? `on ${node}, which is unreachable or lagging` : "for which there are too few nodes"}`))),
    table(
      [["Node"], ["Owns", "number"], ["Replicas", "number wide"], ["Changes behind", "number"]],
      members.map((each, i) => {
        const own = reports[i]?.replicated;
        return h(
          "tr",
          null,
          h("td", null, h("span", { class: "path address" }, each.address)),
          h("td", { class: "number" }, own ? number(own.ownedActors) : ""),
          h("td", { class: "number wide" }, own ? number(own.copies) : ""),
          h("td", { class: "number" }, behind.has(each.address) ? number(behind.get(each.address)) : ""),
        );
      }),
    ),
  ];
}

function changes(all) {
  const steps = all.map((each) => h("div", { class: "step" }, h("div", { class: "muted", title: new Date(each.time).toLocaleString("en-GB") }, ago(each.time)), h("div", { class: "text" }, each.text)));
  const older = steps.slice(SHOWN_CHANGES);
  return h("div", null, steps.slice(0, SHOWN_CHANGES), older.length ? collapsed(count(older.length, "older change", "older changes"), older) : null);
}

export const cluster = {
  title: () => "Cluster",
  urls: () => ["/api/cluster"],
  /** Fetches the overview of each live node. */
  more: ([data]) => (updateMembers(data) ? data.members.map((each) => (each.alive ? `/api/overview?node=${encodeURIComponent(each.address)}` : null)) : []),
  optional: [true],
  background: () => ({ processes: "/api/nodes" }),
  body([data, ...reports], route, { processes }) {
    if (!data) {
      return card("", none("This system is not part of a cluster."));
    }
    const colors = new Map(data.members.filter((each) => each.share > 0).map((each, i) => [each.address, i]));
    return h(
      "div",
      { class: "stack" },
      data.withoutMajority > 0 ? card("No quorum", none(`No majority of the founders has answered this node for ${duration(data.withoutMajority)}.`)) : null,
      card(
        "Nodes",
        h(
          "div",
          { class: "beside" },
          ring(data.members),
          table(
            [["Node"], ["State"], ["Actors", "number"], ["Waiting", "number wide"], ["Failures", "number wide"], ["Ring", "number wide"]],
            data.members.map((each, i) => member(each, reports[i], data.node, colors.get(each.address) ?? 7)),
          ),
        ),
        h("span", { class: "muted" }, count(data.members.filter((each) => each.alive).length, "node", "nodes")),
      ),
      loaded("Versions and leases", processes, ({ nodes }) => h("div", { class: "processes" }, nodes.map(process))),
      reports.some((each) => each?.replicated?.copies) ? card("Replicated actors", replicated(data.members, reports)) : null,
      card("Recent changes", data.changes.length ? changes(data.changes) : none("No changes since this node started.")),
    );
  },
};
