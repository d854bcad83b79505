/** Keyboard shortcuts and their help dialog. */
import { h } from "./preact.js";

const HELP = [
  ["1 … 9", "switch views"],
  ["/", "search"],
  ["j k", "next and previous row"],
  ["Enter", "open a row"],
  ["Backspace", "back"],
  ["p", "pause or resume updates"],
  ["?", "show this help"],
];

const dialog = () => document.querySelector("dialog.keys");

function move(by) {
  const lines = [...document.querySelectorAll("main tr.link td:first-child > a:first-child, main a.finding, main .effect .route > a:first-child")];
  const at = lines.indexOf(document.activeElement);
  lines[Math.max(0, Math.min(lines.length - 1, at + by))]?.focus();
}

export const keys = {
  help: () =>
    h(
      "dialog",
      { class: "keys", "aria-label": "Keyboard shortcuts", onClick: (event) => event.target === event.currentTarget && event.target.close() },
      h("h2", null, "Keyboard shortcuts"),
      h("table", null, HELP.map(([key, what]) => h("tr", null, h("td", null, h("kbd", null, key)), h("td", null, what)))),
    ),

  listen(views, pause) {
    document.addEventListener("keydown", (event) => {
      if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog.confirm[open]")) {
        return;
      }
      if (event.target.matches("input, select, textarea")) {
        if (event.key === "Escape") {
          event.target.blur();
        }
        return;
      }
      const links = views();
      const actions = {
        "/": () => (document.querySelector(".search") ? document.querySelector(".search").focus() : (location.hash = links[1])),
        j: () => move(1),
        k: () => move(-1),
        Backspace: () => history.back(),
        p: pause,
        "?": () => (dialog().open ? dialog().close() : dialog().showModal()),
      };
      const action = actions[event.key] ?? (links[event.key - 1] ? () => (location.hash = links[event.key - 1]) : null);
      if (action) {
        event.preventDefault();
        action();
      }
    });
  },
};
