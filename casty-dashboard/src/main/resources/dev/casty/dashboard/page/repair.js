/** Repairs: their buttons, the confirmation dialog, and the notice that follows a repair until it ends. */
import { facts } from "./parts.js";
import { h } from "./preact.js";
import { get, url } from "./requests.js";
import { number } from "./text.js";

const ACTIONS = {
  retry: { verb: "Retry", label: "Retry now", done: "retried", effect: "Ends the backoff. The attempt counts toward the retry limit." },
  resend: { verb: "Resend", done: "resent", effect: "A resent message keeps its delivery id, and goes to the end of its channel." },
  drop: { verb: "Drop", done: "dropped", effect: "A dropped message is never sent again. This can't be undone.", destructive: true },
  fire: { verb: "Fire", label: "Fire now", done: "fired", effect: "Makes the reminder due now. A repeating reminder continues at its interval from then on." },
  cancel: { verb: "Cancel", label: "Cancel reminder", done: "canceled", effect: "A canceled reminder never fires. This can't be undone.", destructive: true },
  restart: { verb: "Restart", done: "restarted", effect: "The actor restarts as after a failure, and loses any state that isn't durable.", destructive: true },
  passivate: { verb: "Passivate", done: "passivated", effect: "The actor is removed from memory until its next message." },
  erase: { verb: "Erase the history of", label: "Erase history", done: "erased", effect: "Rewrites the actor's storage to its current fields. Earlier values, stored replies and the sensitive components of its logged events are removed. This can't be undone.", destructive: true },
  scrub: { verb: "Scrub", done: "nodes scrubbed", effect: "Removes superseded entries from the files of every node. PostgreSQL needs no scrub." },
  backup: { verb: "Back up", done: "journals copied", effect: "Copies the file journals of all nodes to a new directory on this node." },
  "check-migration": { verb: "Check", done: "would be migrated", effect: "Counts the states by version and tries each migration, without changing anything." },
  migrate: { verb: "Migrate", done: "migrated", effect: "Rewrites every outdated state. A release without this version can no longer read them.", destructive: true },
  rebuild: { verb: "Rebuild", done: "rebuilt", effect: "Clears the projection's tables and processes the whole log again. They are incomplete until it has caught up.", destructive: true },
  "resume-saga": { verb: "Retry", label: "Retry step", done: "resumed", effect: "Ends the backoff of the current step, or continues the saga if its effect was dropped." },
  "cancel-saga": { verb: "Cancel", label: "Cancel saga", done: "canceled", effect: "The saga is undone as soon as its current step has ended. It refuses if it is past its point of no return.", destructive: true },
  "abort-saga": { verb: "Abort", label: "Abort saga", done: "accepted", effect: "The current step is given up, and the saga is undone. That includes the step, if it may have taken effect, unless it can't be undone: such a step is still retried, and only Undo gives it up. The saga refuses if it is past its point of no return.", destructive: true },
  "retry-step": { verb: "Retry the step of", label: "Retry", done: "retried", effect: "Runs the step or its undo method again, so fix the cause first. Calls that were done are not repeated." },
  "skip-step": { verb: "Skip the step of", label: "Skip", done: "resolved", effect: "The saga continues as if the step or its undo method had succeeded. You take over that work: check how much of it was done, and do the rest by hand.", destructive: true },
  "undo-saga": { verb: "Undo", done: "resolved", effect: "The saga runs its undo methods, even if it is past its point of no return. You take over the steps that have no undo method, including this one: check what they did, and reverse it by hand.", destructive: true },
  stop: { verb: "Stop", effect: "The repair stops after its current batch. Nothing is undone." },
};
const JOB_CHIPS = { running: "accent", completed: "good", stopped: "doubtful", incomplete: "bad" };
const JOB_POLL_MILLIS = 1_000;

let session = { repairs: false, operator: null };
/** Kept only in memory, where other pages of the same origin can't read it. */
let token = "";
/** The repair that is waiting for confirmation. */
let proposal = null;
/** The latest repair that this page has started. */
let latest = null;
let page;

/** Finds out whether repairs are enabled. The callbacks redraw the page, and reload its data. */
export async function initRepairs(callbacks) {
  page = callbacks;
  session = await get("/api/session").catch(() => session);
}

export const canRepair = () => session.repairs;

function propose(next) {
  proposal = next;
  page.draw();
}

function show(job) {
  latest = job;
  page.draw();
}

/** Returns a button that asks for confirmation, or nothing if repairs are disabled. */
export function repairButton(action, subject, target, isBulk) {
  const { verb, label, destructive } = ACTIONS[action];
  const text = isBulk ? `${verb} all` : (label ?? verb);
  return canRepair() ? h("button", { type: "button", class: `button small ${destructive ? "danger" : ""}`, onClick: () => propose({ action, subject, target, text, isBulk }) }, text) : null;
}

async function post(body, secret) {
  const headers = new Headers({ "Content-Type": "application/json", ...(secret ? { "X-Casty-Token": secret } : {}) });
  // Without a referrer policy that allows it, a browser may send "null" as the origin.
  const response = await fetch("./api/repair", { method: "POST", headers, referrerPolicy: "same-origin", body: JSON.stringify(body) }).catch(() => {
    throw new Error("The connection failed, so the repair may or may not have started. Check Recent repairs under Effects.");
  });
  if (response.ok && !response.redirected) {
    return response.json();
  }
  if (response.status === 401 || response.status === 403) {
    token = "";
    session.operator = null;
  }
  const isOwn = response.headers.get("Content-Type")?.startsWith("text/plain");
  throw new Error(isOwn ? await response.text() : `The application or a proxy responded with status ${response.status}. Check that you are signed in, and that api/repair needs no CSRF token.`);
}

async function submit(event) {
  event.preventDefault();
  const confirmed = proposal;
  const secret = event.target.elements.token?.value.trim() ?? token;
  propose({ ...confirmed, error: "", isSent: true });
  try {
    const job = await post({ action: confirmed.action, ...confirmed.target, confirm: true }, secret);
    token = secret;
    session.operator ??= job.operator;
    proposal = null;
    follow(job);
  } catch (error) {
    propose({ ...confirmed, error: error.message });
  }
}

async function follow(started) {
  let job = started;
  show(job);
  while (job.state === "running") {
    await new Promise((resolve) => setTimeout(resolve, JOB_POLL_MILLIS));
    const next = await get(url("/api/repairs", { job: job.job, node: job.node })).catch((error) => ({ ...job, problems: [`Its progress is unknown: ${error.message}`] }));
    if (latest !== job) {
      return;
    }
    job = next;
    show(job);
  }
  page.reload();
}

const openModal = (dialog) => dialog?.showModal();

export function confirmDialog() {
  if (!proposal) {
    return null;
  }
  const { action, subject, target, text, isBulk, error, isSent } = proposal;
  const { verb, effect, destructive } = ACTIONS[action];
  return h(
    "dialog",
    { class: "confirm", ref: openModal, "aria-label": "Confirm the repair", onClose: () => propose(null) },
    h(
      "form",
      { class: "stack", onSubmit: submit },
      h("h2", null, `${verb} ${subject}?`),
      h("p", null, effect, isBulk ? " It applies to everything that matches this filter while it runs." : ""),
      facts(Object.entries(target).map(([name, value]) => [name, h("span", { class: "mono" }, value)])),
      session.operator ? h("p", { class: "muted" }, "The repair is logged with your name.") : h("label", null, "Operator token", h("input", { type: "password", name: "token", required: true, autocomplete: "off" })),
      error ? h("p", { class: "error", role: "alert" }, error) : null,
      h("div", { class: "tools" }, h("span", { class: "grow" }), h("button", { type: "button", class: "button", onClick: () => propose(null) }, "Close"), h("button", { type: "submit", class: `button primary ${destructive ? "danger" : ""}`, disabled: isSent }, text)),
    ),
  );
}

/** Describes a repair's progress or outcome, followed by any further details. */
export function jobSummary(job, ...details) {
  const counts = [`${number(job.repaired)} ${ACTIONS[job.request.action].done}`, job.skipped ? `${number(job.skipped)} skipped` : "", job.failed ? `${number(job.failed)} failed` : ""];
  return [
    h("span", { class: `chip ${JOB_CHIPS[job.state]}` }, job.state),
    h("div", { class: "text grow" }, counts.filter(Boolean).join(", "), details, job.note ? h("div", { class: "muted" }, job.note) : null, job.problems.map((each) => h("div", { class: "error" }, each))),
    job.state === "running" ? repairButton("stop", "this repair", { job: job.job, node: job.node }) : null,
  ];
}

export const notice = () => (latest ? h("div", { class: "card finding notice", role: "status" }, jobSummary(latest), h("button", { type: "button", class: "button small", onClick: () => show(null) }, "Dismiss")) : null);
