/** The detail view of one actor: its current handler, state, pending work and history. */
import { actorLink, card, facts, link, none, phase } from "./parts.js";
import { eventList } from "./failures.js";
import { urlsForAllNodes, nodeAt, place } from "./nodes.js";
import { h } from "./preact.js";
import { ahead, bytes, duration, number } from "./text.js";
import { difference, valueOf } from "./value.js";

/** Highlights application frames among those of the JDK and of generated code. */
const frame = (line) => h("div", { class: /^(java\.|jdk\.)|Dispatch\$/.test(line) ? "muted" : "own" }, line);

function now(data, node) {
  const handler = data.handler;
  const wait = handler?.waitsFor;
  return card(
    "Now",
    h(
      "div",
      { class: "body stack" },
      facts([
        ["Message", handler ? h("span", { class: "mono" }, handler.message || "none, but a hook or its constructor") : "none at hand"],
        ["Running for", handler ? duration(handler.time) : null],
        ["Waits for", wait ? [actorLink(wait.path, node), ` to answer ${wait.message} `, wait.circle ? h("span", { class: "chip bad" }, "in a circle") : null] : null],
        ["Asked by", data.waitedForBy.length ? data.waitedForBy.map((each) => h("div", null, actorLink(each.path, node), ` with ${each.waitsFor.message}`)) : null],
        ["Mailbox", `${number(data.waiting)} waiting${data.capacity ? ` of ${number(data.capacity)}` : ""}`],
        ["Put aside", data.stashed ? number(data.stashed) : null],
        ["Behaviour", data.behaviors.length ? h("span", { class: "mono" }, data.behaviors.join(" → ")) : null],
        ["Timers", data.timers.length ? data.timers.map((each) => h("div", null, h("span", { class: "mono" }, each.message), ` in ${duration(each.due)}${each.interval ? `, every ${duration(each.interval)}` : ""}`)) : null],
        ["Children", data.children ? h("a", { class: "chip accent", href: link("actors", { parent: data.path, node }) }, "show") : null],
        ["Failure", data.failure ? h("span", null, data.failure.cause, data.failure.message ? ` while handling ${data.failure.message}` : "") : null],
      ]),
      data.stack.length ? h("details", { open: handler?.time >= 1000 }, h("summary", null, "Where its handler is"), h("pre", null, data.stack.map(frame))) : null,
    ),
  );
}

function state(data) {
  if (!data.answered) {
    return card("State", none("Its handler runs. The state is read between two messages."));
  }
  if (!data.state.length) {
    return card("State", none(data.stateNote || "It has no fields."));
  }
  return card(
    "State",
    h(
      "div",
      { class: "body" },
      facts(data.state.map((each) => [h("span", { title: each.type }, each.name), valueOf(each.value)])),
      data.stateNote ? h("p", { class: "muted" }, data.stateNote) : null,
    ),
  );
}

function history(data) {
  const before = {};
  const steps = data.steps.map((step) => {
    const changed = step.changed.map((each) => {
      const old = before[each.name];
      before[each.name] = each.value;
      return h("div", null, h("span", { class: "name mono" }, each.name), " ", difference(step.whole ? undefined : old, each.value));
    });
    return h(
      "div",
      { class: "step" },
      h("div", null, h("div", { class: "name" }, `#${number(step.number)}`), h("div", { class: "muted" }, step.whole ? "snapshot" : bytes(step.bytes))),
      h("div", null, changed, step.note ? h("p", { class: "muted" }, step.note) : null),
    );
  });
  return card("History", h("div", null, steps.reverse()), h("span", { class: "muted" }, `${number(steps.length)} steps in the journal, the last one first`));
}

const reminder = (each) => h("div", null, h("span", { class: "mono" }, each.message), ` ${ahead(each.due)}${each.interval ? `, every ${duration(each.interval)}` : ""} `, h("span", { class: "muted" }, each.name));

/** A bare name belongs to a clustered actor on any node, so it links to a search. */
const receiver = (name, node) => (name.includes("/") ? actorLink(name, node) : h("a", { class: "path mono", href: link("actors", { text: name, node: "" }) }, name));

const delivery = (each, node) => h("div", null, h("span", { class: "mono" }, each.message), " for ", receiver(each.receiver, node));

const refused = (each, node) =>
  h("div", null, delivery(each, node), h("div", null, each.reason), h("div", { class: "muted" }, "It is kept as ", h("span", { class: "mono" }, each.id), " until casty-journal has it sent once more, or drops it."));

/** The reminders and deliveries stored in the journal, which are available even if the actor is passivated. */
function pending(work, node) {
  const rows = [
    ["To be woken for", work.reminders.length ? work.reminders.map(reminder) : null],
    ["To deliver", work.deliveries.length ? work.deliveries.map((each) => delivery(each, node)) : null],
    [h("span", { class: "chip bad" }, "refused"), work.refused.length ? work.refused.map((each) => refused(each, node)) : null],
    ["Not shown", work.omitted ? `${number(work.omitted)} more` : null],
  ];
  return rows.some(([, value]) => value) ? card("Still to do", h("div", { class: "body" }, facts(rows))) : null;
}

const urls = (route) => {
  const query = new URLSearchParams(route);
  return [`/api/actor?${query}`, `/api/history?${query}`];
};

/** Selects the response of the first node that has the actor in memory, or else of the first that has its history. */
function selectResponse([data, steps, ...others], route) {
  const answers = [{ data, steps, node: route.node }];
  for (let i = 0; i < others.length; i += 2) {
    answers.push({ data: others[i], steps: others[i + 1], node: nodeAt(i / 2) });
  }
  return answers.find((each) => each.data) ?? answers.find((each) => each.steps) ?? answers[0];
}

export const actor = {
  title: (route) => route.path,
  urls,
  more: ([data], route) => (data ? [] : urlsForAllNodes(urls(route), route)),
  optional: [true, true],
  body(all, route) {
    const { data, steps, node } = selectResponse(all, route);
    const work = steps ? pending(steps.pending, node) : null;
    if (!data) {
      return h("div", { class: "stack" }, card("", none(steps ? "It is not in memory. A message or a reminder brings it back." : "No actor of this path runs.")), work, steps ? history(steps) : null);
    }
    return h(
      "div",
      { class: "stack" },
      h("div", { class: "chips" }, h("a", { class: "chip accent", href: link("actors", { type: data.type }) }, data.type), phase(data.phase), route.node ? null : place(node)),
      h("div", { class: "columns" }, now(data, node), state(data)),
      work,
      data.events.length ? card("Failures and lost messages", eventList(data.events, node)) : null,
      steps ? history(steps) : null,
    );
  },
};
