// Derives the site's navigation from the tables in docs/guide/index.md, so that the order of the pages is defined once.
import fs from "node:fs";
import path from "node:path/posix";

const INDEX = "docs/guide/index.md";
const PROJECT = ["samples/README.md", "CHANGELOG.md", "docs/decisions/README.md", "CONTRIBUTING.md", "SECURITY.md"];
/** Pages that have the other pages of a folder nested under them. */
const PARENTS = { "docs/errors/README.md": "docs/errors", "docs/decisions/README.md": "docs/decisions", "CONTRIBUTING.md": "docs/contributing" };

/** Returns the text of mdBook's SUMMARY.md. Throws if a page has no place in it. */
export function navigation(pages) {
  const unlisted = new Set(pages.filter((page) => page !== "README.md" && page !== INDEX));
  const lines = ["[Overview](README.md)", `[All pages](${INDEX})`];

  function add(page, label, indent = "") {
    if (!unlisted.delete(page)) return;
    lines.push(`${indent}- [${label}](${page})`);
    for (const child of pages.filter((each) => path.dirname(each) === PARENTS[page]).sort()) {
      add(child, title(child), "  ");
    }
  }

  for (const section of fs.readFileSync(INDEX, "utf8").split(/^## /m).slice(1)) {
    const rows = [...section.matchAll(/^\| \[([^\]]+)\]\(([^)#]+)\) \|/gm)];
    if (rows.length > 0) lines.push("", `# ${section.split("\n")[0]}`, "");
    for (const [, label, href] of rows) add(path.join(path.dirname(INDEX), href), label);
  }
  lines.push("", "# Project", "");
  for (const page of PROJECT) add(page, title(page));

  if (unlisted.size > 0) throw new Error(`These pages must be listed in ${INDEX}: ${[...unlisted].join(", ")}`);
  return lines.join("\n") + "\n";
}

function title(page) {
  const heading = fs.readFileSync(page, "utf8").match(/^# (.+)/);
  if (!heading) throw new Error(`${page} must start with a title ("# ...")`);
  return heading[1];
}
