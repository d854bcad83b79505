/** The detail view of one actor: its current handler, state, pending work and history. */
import { logCard } from "./data.js";
import { effectList } from "./effects.js";
import { eventList } from "./failures.js";
import { localNode, nodeAt, place, urlsForAllNodes } from "./nodes.js";
import { actorLink, card, facts, link, loaded, none, phase } from "./parts.js";
import { h } from "./preact.js";
import { repairButton } from "./repair.js";
import { url, withoutEmpty } from "./requests.js";
import { sagaButtons, sagaCard } from "./sagas.js";
import { eventsCard, historyCard, requestsCard, stateCard } from "./stored.js";
import { duration, number } from "./text.js";

/** A subscription is listed as a timer that is due later than any other can be. */
const NEVER_MILLIS = 9e12;

const dueText = ({ due, interval }) => (due > NEVER_MILLIS ? "" : ` in ${duration(due)}${interval ? `, every ${duration(interval)}` : ""}`);

const SHOWN_EFFECTS = 10;

/** Highlights application frames among those of the JDK and of generated code. */
const frame = (line) => h("div", { class: /^(java\.|jdk\.)|Dispatch\$/.test(line) ? "muted" : "own" }, line);

function now(data, node) {
  const handler = data.handler;
  const wait = handler?.waitsFor;
  return card(
    "Activity",
    h(
      "div",
      { class: "body stack" },
      facts([
        ["Message", handler ? h("span", { class: "mono" }, handler.message || "its recovery, its constructor or a hook") : "none"],
        ["Running for", handler ? duration(handler.time) : null],
        ["Waiting for", wait ? [actorLink(wait.path, node), ` to answer ${wait.message} `, wait.circle ? h("span", { class: "chip bad" }, "deadlock") : null] : null],
        ["Asked by", data.waitedForBy.length ? data.waitedForBy.map((each) => h("div", null, actorLink(each.path, node), ` with ${each.waitsFor.message}`)) : null],
        ["Mailbox", `${number(data.waiting)} waiting${data.capacity ? ` of ${number(data.capacity)}` : ""}`],
        ["Stashed", data.stashed ? number(data.stashed) : null],
        ["Behavior", data.behaviors.length ? h("span", { class: "mono" }, data.behaviors.join(" → ")) : null],
        ["Timers", data.timers.length ? data.timers.map((each) => h("div", null, h("span", { class: "mono" }, each.message), dueText(each))) : null],
        ["Children", data.children ? h("a", { class: "chip accent", href: link("actors", { parent: data.path, node }) }, "show") : null],
        ["Failure", data.failure ? h("span", null, data.failure.cause, data.failure.message ? ` while handling ${data.failure.message}` : "") : null],
      ]),
      data.stack.length ? h("details", { open: handler?.time >= 1000 }, h("summary", null, "Stack trace"), h("pre", null, data.stack.map(frame))) : null,
    ),
  );
}

/** Shows the fields in memory, or else the stored ones, which are available while the actor is busy or passivated. */
function state(live, stored) {
  if (live?.answered && (live.state.length || !stored.data)) {
    return stateCard(live.state, live.stateNote, "");
  }
  return loaded("State", stored, (data) => {
    if (data) {
      return stateCard(data.fields, data.note || (data.deleted ? "The state was deleted." : ""), "from the journal");
    }
    return card("State", none(live ? "Not available while a handler is running." : "No actor has this path."));
  });
}

const effectFilter = ({ path, node }) => ({ actor: path, node: localNode(path, node) });

const pending = (page, route) => (page.found || page.gaps.length ? card("Pending effects", effectList(page), h("a", { class: "button small", href: link("effects", effectFilter(route)) }, `Show all ${number(page.found)}`)) : null);

function summary(live, stored, node, route) {
  const type = (live ?? stored)?.type;
  const target = withoutEmpty(effectFilter({ path: route.path, node }));
  return h(
    "div",
    { class: "tools" },
    type ? h("a", { class: "chip accent", href: link("actors", { type }) }, type) : null,
    live ? phase(live.phase) : stored ? phase(stored.deleted ? "deleted" : stored.inMemory ? `in memory on ${stored.node}` : "passivated") : null,
    route.node ? null : place(node),
    h("span", { class: "grow" }),
    sagaButtons(stored),
    stored ? repairButton("erase", route.path, target) : null,
    live ? ["passivate", "restart"].map((action) => repairButton(action, route.path, target)) : null,
  );
}

const urls = (route) => [url("/api/actor", route)];

/** Selects the response of the first node that has the actor in memory. */
function selectResponse([first, ...others], route) {
  const index = others.findIndex(Boolean);
  return index < 0 ? { live: first, node: route.node } : { live: others[index], node: nodeAt(index) };
}

export const actor = {
  title: (route) => route.path,
  urls,
  more: ([live], route) => (live ? [] : urlsForAllNodes(urls(route), route)),
  optional: [true],
  background: (route) => ({
    stored: url("/api/state", { path: route.path, node: localNode(route.path ?? "", route.node) }),
    log: url("/api/log", { path: route.path, cursor: route.cursor }),
    effects: url("/api/effects", { ...effectFilter({ path: "", ...route }), limit: SHOWN_EFFECTS }),
  }),
  body(all, route, { stored, effects, log }) {
    const { live, node } = selectResponse(all, route);
    return h(
      "div",
      { class: "stack" },
      summary(live, stored.data, node, route),
      sagaCard(stored.data, effects.data),
      loaded("Pending effects", effects, (page) => pending(page, route)),
      h("div", { class: "columns" }, live ? now(live, node) : null, state(live, stored)),
      live?.events.length ? card("Failures and dead letters", eventList(live.events, node)) : null,
      loaded("History", stored, (data) => data && [historyCard(data), requestsCard(data), eventsCard(data)]),
      log.data ? logCard(log.data, route) : null,
    );
  },
};
