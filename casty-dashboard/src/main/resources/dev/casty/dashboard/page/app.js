/**
 * The page layout and its refresh loop. The URL fragment selects a view, whose data is fetched periodically. Polling
 * stops while the tab is hidden, and slows down if requests are slow.
 */
import { actor } from "./actor.js";
import { actors } from "./actors.js";
import { cluster } from "./cluster.js";
import { data } from "./data.js";
import { effects } from "./effects.js";
import { failures } from "./failures.js";
import { flow } from "./flow.js";
import { keys } from "./keys.js";
import { overview } from "./overview.js";
import { isCluster, updateMembers } from "./nodes.js";
import { link, selectedNode } from "./parts.js";
import { h, render } from "./preact.js";
import { confirmDialog, initRepairs, notice } from "./repair.js";
import { backgroundLoader, get, pollDelay } from "./requests.js";
import { running } from "./running.js";
import { sagas } from "./sagas.js";

const VIEWS = { overview, actors, effects, running, failures, flow, cluster, sagas, data, actor };
const MENU = [
  ["overview", "Overview", "M4 13h7V4H4zm9 7h7V4h-7zM4 20h7v-5H4z"],
  ["actors", "Actors", "M12 4v5M12 9H6v4M12 9h6v4M4 13h4v4H4zM10 13h4v4h-4zM16 13h4v4h-4zM12 9v4"],
  ["effects", "Effects", "M4 6h16v12H4zM4 7l8 6 8-6"],
  ["running", "Running", "M12 3a9 9 0 1 0 9 9M12 7v5l3 2"],
  ["failures", "Failures", "M12 4 3 20h18zM12 10v4M12 17v.5"],
  ["flow", "Messages", "M4 7h11M12 4l3 3-3 3M20 17H9M12 14l-3 3 3 3"],
  ["cluster", "Cluster", "M12 3.500a3 3 0 1 1 0 6 3 3 0 0 1 0-6zM5.500 14.500a3 3 0 1 1 0 6 3 3 0 0 1 0-6zM18.500 14.500a3 3 0 1 1 0 6 3 3 0 0 1 0-6zM10.500 9l-3.500 6M13.500 9l3.500 6M8.500 17.500h7"],
  ["sagas", "Sagas", "M4 5h5v4H4zM10 10h5v4h-5zM16 15h4v4h-4zM9 7h3.500v3M15 12h3v3"],
  ["data", "Data", "M5 6c0-3 14-3 14 0s-14 3-14 0v12c0 3 14 3 14 0V6M5 12c0 3 14 3 14 0"],
];

const shown = { name: "", route: {}, data: null, background: {}, error: "", paused: false, lost: false, loading: false };
let round = 0;
let timer;
let loader;
let lastMillis = 0;

function parseRoute() {
  const [name, query] = location.hash.replace(/^#\/?/, "").split("?");
  return [VIEWS[name] ? name : "overview", Object.fromEntries(new URLSearchParams(query))];
}

function navigate() {
  const [name, route] = parseRoute();
  loader?.stop();
  loader = backgroundLoader(VIEWS[name].background?.(route) ?? {}, () => shown.name && draw());
  lastMillis = 0;
  // The previous view stays until the new one has its data.
  shown.loading = true;
  if (shown.name) {
    draw();
  }
  refresh();
}

function reload() {
  loader.reload();
  refresh();
}

async function refresh() {
  clearTimeout(timer);
  const current = ++round;
  const [name, route] = parseRoute();
  const view = VIEWS[name];
  loader.poll();
  const startTime = performance.now();
  try {
    const results = await Promise.all(view.urls(route).map((url, i) => get(url, view.optional?.[i])));
    const more = view.more?.(results, route) ?? [];
    results.push(...(await Promise.all(more.map((url) => (url ? get(url).catch(() => null) : null)))));
    if (current !== round) {
      return;
    }
    Object.assign(shown, { name, route, data: results, background: loader.results, error: "", lost: false });
  } catch (error) {
    if (current !== round) {
      return;
    }
    const lost = error instanceof TypeError || error.name === "TimeoutError";
    Object.assign(shown, lost ? { lost } : { name, route, data: null, error: error.message, lost });
  }
  shown.loading = false;
  draw();
  const millis = performance.now() - startTime;
  if (!shown.paused && !document.hidden) {
    timer = setTimeout(refresh, pollDelay(millis, lastMillis));
  }
  lastMillis = millis;
}

function pause() {
  shown.paused = !shown.paused;
  draw();
  refresh();
}

const item = ([name, label, path]) =>
  h(
    "a",
    { href: link(name), "aria-current": shown.name === name || (name === "actors" && shown.name === "actor") ? "page" : undefined },
    h("svg", { viewBox: "0 0 24 24", fill: "none", stroke: "currentColor", "stroke-width": 1.8, "stroke-linejoin": "round", "stroke-linecap": "round", "aria-hidden": "true" }, h("path", { d: path })),
    label,
  );

const menu = () => MENU.filter(([name]) => name !== "cluster" || isCluster());

function draw() {
  const view = VIEWS[shown.name] ?? overview;
  const title = view.title(shown.route);
  document.title = `${title} · Casty`;
  const state = shown.lost ? "lost" : shown.loading ? "loading" : shown.paused ? "off" : "";
  render(
    h(
      "div",
      { class: "frame" },
      h("div", { class: "side" }, h("a", { class: "brand", href: link("overview") }, h("img", { src: "icon.svg", alt: "" }), "Casty"), h("nav", { "aria-label": "Views" }, menu().map(item)), h("div", { class: "foot" }, h("kbd", null, "?"), " for shortcuts")),
      h(
        "main",
        { "aria-busy": String(shown.loading) },
        h(
          "div",
          { class: "head" },
          h("h1", { class: shown.name === "actor" ? "mono" : "" }, title),
          selectedNode() ? h("a", { class: "chip accent", href: link(shown.name, { ...shown.route, node: "" }), title: "Show all nodes" }, `on ${selectedNode()} ✕`) : null,
          h("span", { class: "grow" }),
          view.tools?.(shown.route),
          shown.data ? h("a", { class: "muted", href: `.${view.json?.(shown.route) ?? view.urls(shown.route)[0]}` }, "JSON") : null,
          h("button", { type: "button", class: `live ${state}`, onClick: pause, title: "Pause or resume updates" }, { lost: "No connection", loading: "Loading…", off: "Paused" }[state] ?? "Live"),
        ),
        shown.error ? h("div", { class: "card" }, h("p", { class: "none" }, shown.error)) : null,
        shown.data ? h("div", { key: shown.name }, view.body(shown.data, shown.route, shown.background)) : null,
        notice(),
      ),
      keys.help(),
      confirmDialog(),
    ),
    document.body,
  );
}

await Promise.all([get("/api/cluster", true).then(updateMembers, () => {}), initRepairs({ draw, reload })]);
addEventListener("hashchange", navigate);
document.addEventListener("visibilitychange", () => document.hidden || refresh());
keys.listen(() => menu().map(([name]) => link(name)), pause);
navigate();
