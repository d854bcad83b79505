/** The view of pending, failing and dead-lettered effects in the whole cluster, with their repairs. */
import { answers, fromNodes, isCluster, localNode, place } from "./nodes.js";
import { actorLink, card, filterChip, gaps, link, loaded, none, pageButton, searchBox } from "./parts.js";
import { h } from "./preact.js";
import { canRepair, jobSummary, repairButton } from "./repair.js";
import { url, withoutEmpty } from "./requests.js";
import { ago, ahead, count, duration, number, timestamp } from "./text.js";

const STATUSES = { failing: { label: "failing", chip: "doubtful" }, "dead-letter": { label: "dead letter", chip: "bad" }, pending: { label: "pending", chip: "" } };
const PLURALS = { delivery: "deliveries", reply: "replies", stashed: "stashed" };
/** The conditions that have no control of their own, and appear as removable chips. */
const CHIP_CONDITIONS = ["kind", "type", "message", "actor", "receiver", "id"];
const SHOWN_GROUPS = 10;
const SHOWN_RECEIVERS = 5;
const SHOWN_JOBS = 10;

const filterOf = (route) => withoutEmpty(Object.fromEntries(["status", ...CHIP_CONDITIONS, "text", "node"].map((name) => [name, route[name]])));

const statusChip = (status) => h("span", { class: `chip ${STATUSES[status].chip}` }, STATUSES[status].label);

/** Renders an effect's last error with its root cause in bold, and without the wrapper that repeats the receiver. */
export function causeOf({ lastError }) {
  const text = lastError.replace(/^dev\.casty\.ActorFailedException: .*? failed while handling \S+: /, "");
  const parts = text.match(/^(.*caused by )(.*)$/s);
  return parts ? [parts[1], h("b", null, parts[2])] : text;
}

export const groupLink = ({ oldest: { status, kind, type, message } }, filter = {}) => link("effects", { ...filter, status, kind, type, message });

/** Describes a group of effects, such as "3 failing deliveries of Till.Charge from Cart". */
export function groupTitle({ count: size, oldest: { status, kind, type, message } }) {
  const [one, several] = status === "dead-letter" ? ["dead letter", "dead letters"] : [`${status} ${kind}`, `${status} ${PLURALS[kind] ?? `${kind}s`}`];
  return `${count(size, one, several)}${message ? ` of ${message}` : ""} from ${type}`;
}

function timing({ since, age, kind, status }) {
  if (since === null) {
    return "age unknown";
  }
  if (kind === "reminder" && age === 0) {
    return `due ${ahead(since)}`;
  }
  return status === "dead-letter" ? `given up ${duration(age || 1)} ago` : `for ${duration(age || 1)}`;
}

function effect(each) {
  // A resent dead letter keeps its id, and must not be dropped from an outdated row.
  const status = each.status === "dead-letter" ? each.status : "";
  const target = { actor: each.actor, id: each.id, ...withoutEmpty({ status, node: localNode(each.actor, each.node) }) };
  const details = [each.kind, timing(each), each.attempts ? count(each.attempts, "attempt", "attempts") : ""];
  return h(
    "div",
    { class: "effect", key: JSON.stringify(target) },
    h("div", null, statusChip(each.status)),
    h(
      "div",
      { class: "text" },
      h("div", { class: "route" }, h("b", { class: "mono" }, each.message), " from ", actorLink(each.actor, localNode(each.actor, each.node)), each.receiver && each.receiver !== each.actor ? [" to ", actorLink(each.receiver, localNode(each.receiver, each.node))] : null),
      each.lastError ? h("div", { class: "error" }, causeOf(each)) : null,
      h("div", { class: "muted", title: each.since && timestamp(each.since) }, details.filter(Boolean).join(" · "), " · ", h("span", { class: "mono" }, each.id), isCluster() ? [" ", place(each.node)] : null),
    ),
    h("div", { class: "tools" }, each.actions.map((action) => repairButton(action, each.message || `this ${each.kind}`, target))),
  );
}

export const effectList = (page) => h("div", null, gaps(page.gaps), page.effects.map(effect));

const receiversOf = (page) => [...new Set(page.effects.map((each) => each.receiver).filter(Boolean))];

/** One group may have several causes, such as two followers of an event that fail for different reasons. */
function receiverChips(page, route) {
  const receivers = receiversOf(page);
  return receivers.length > 1 ? h("div", { class: "tools" }, h("span", { class: "muted" }, "Only to"), receivers.slice(0, SHOWN_RECEIVERS).map((each) => filterChip("effects", route, "receiver", each, each))) : null;
}

function audience(page) {
  const receivers = receiversOf(page);
  const hasMore = receivers.length > SHOWN_RECEIVERS || page.found > page.effects.length;
  return receivers.length ? ` for ${receivers.slice(0, SHOWN_RECEIVERS).join(", ")}${hasMore ? " and any other receivers" : ""}` : "";
}

function totals(page, status) {
  const all = { failing: `${number(page.failing)} failing`, "dead-letter": count(page.deadLetters, "dead letter", "dead letters"), pending: `${number(page.pending)} pending` };
  return all[status] ?? Object.values(all).join(", ");
}

/** Dropping needs a chosen status and canceling a chosen kind, so that neither is ever offered for everything. */
function bulkButtons(page, filter) {
  const button = (action, size, noun, more) => (size ? repairButton(action, count(size, noun, `${noun}s`) + (action === "drop" ? audience(page) : ""), { ...filter, ...more }, true) : null);
  return [
    button("retry", page.failing, "failing effect", { status: "failing" }),
    button("resend", page.deadLetters, "dead letter", { status: "dead-letter" }),
    filter.kind === "reminder" ? button("cancel", page.found, "reminder") : button("drop", filter.status ? page.found : 0, "effect"),
  ];
}

const group = (each, filter) =>
  h("a", { class: "finding", href: groupLink(each, filter) }, statusChip(each.oldest.status), h("span", { class: "text" }, groupTitle(each), h("span", { class: "muted" }, ` (${timing(each.oldest)})`), h("div", { class: "error" }, causeOf(each.oldest))));

function results(page, route) {
  const filter = filterOf(route);
  const paging = route.cursor || page.next ? [pageButton("First", route.cursor && link("effects", filter)), pageButton("Next", page.next && link("effects", { ...filter, cursor: page.next }))] : null;
  return [
    page.groups.length > 1 ? card("Oldest causes", h("div", null, page.groups.slice(0, SHOWN_GROUPS).map((each) => group(each, filter)))) : null,
    receiverChips(page, route),
    card(
      totals(page, filter.status),
      [effectList(page), page.effects.length ? null : none("No matching effects.")],
      canRepair() ? bulkButtons(page, filter) : h("span", { class: "muted" }, "Repairs are disabled"),
      paging,
    ),
  ];
}

function job(each) {
  const conditions = Object.entries(each.request).filter(([name]) => name !== "action");
  return h("div", { class: "finding", key: each.job }, jobSummary(each, ` by ${each.operator}, ${ago(each.time)}`, h("div", { class: "mono muted" }, conditions.map((pair) => pair.join("=")).join(" "))));
}

const effectsUrl = (route) => url("/api/effects", { ...filterOf(route), cursor: route.cursor });

export const effects = {
  title: () => "Effects",
  ...fromNodes("/api/repairs", ({ node }) => ({ node })),
  json: effectsUrl,
  background: (route) => ({ page: effectsUrl(route) }),
  body(data, route, { page }) {
    const jobs = answers(data, route).flatMap((each) => each.data.repairs);
    jobs.sort((one, other) => (other.state === "running") - (one.state === "running") || other.time - one.time);
    return h(
      "div",
      { class: "stack" },
      h(
        "div",
        { class: "tools" },
        searchBox("effects", route, "Search actor, message or error"),
        Object.entries(STATUSES).map(([status, { label }]) => filterChip("effects", route, "status", status, label)),
        CHIP_CONDITIONS.filter((name) => route[name]).map((name) => filterChip("effects", route, name, route[name], `${name} ${route[name]} ✕`)),
      ),
      loaded("Effects", page, (found) => results(found, route)),
      jobs.length ? card("Recent repairs", h("div", null, jobs.slice(0, SHOWN_JOBS).map(job))) : null,
    );
  },
};
