// Copies the Markdown pages into the folder that mdBook reads, and adds what only the site has: the navigation, pages for linked
// source files, and links to the Javadoc. Pages keep their paths, so links between them need no change.
import fs from "node:fs";
import path from "node:path/posix";
import { execFileSync } from "node:child_process";
import { navigation } from "./navigation.mjs";
import { SourcePages } from "./sources.mjs";

const FENCED = /^( *```[^]*?^ *```$)/m;
const CODE_OR_LINK = /`[^`\n]*`|\]\(([^)#:\s]+)(#[^)]*)?\)/g;
const JAVA_EXCERPT = /^<!-- snippet: (\S+\.(?:java|kt))#.+ -->$/gm;
const FIRST_CELL = /^\| `(@?([\w.]+))` \|/gm;
const IMAGE = /\.(png|jpe?g|svg|webp)$/;

const target = process.argv[2];
const files = execFileSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], { encoding: "utf8", maxBuffer: 1 << 26 })
  .split("\0")
  .filter((file) => fs.existsSync(file));
const pages = files.filter((file) => /^(docs\/.*|samples\/README|[^/]*)\.md$/.test(file));
const sources = new SourcePages(files, write);
const javadoc = javadocPages();

for (const page of pages) {
  const parts = fs.readFileSync(page, "utf8").split(FENCED);
  write(page, parts.map((part, index) => (index % 2 ? part : convert(page, part))).join(""));
}
write("SUMMARY.md", navigation(pages) + sources.finish());

function convert(page, prose) {
  const link = (file) => path.relative(path.dirname(page), file);
  const converted = prose
    .replace(CODE_OR_LINK, (match, href) => {
      const file = href && path.join(path.dirname(page), href).replace(/\/$/, "");
      if (!file || pages.includes(file)) return match;
      if (!files.includes(file) || !IMAGE.test(file)) return `](${link(sources.add(file, page))})`;
      write(file, fs.readFileSync(file));
      return match;
    })
    // The label comes from the style sheet, which keeps it out of the search index.
    .replace(JAVA_EXCERPT, (_, file) => {
      const href = link(sources.add(file, page)).replace(/\.md$/, ".html");
      return `<p class="full-source"><a href="${href}" data-file="${path.basename(file)}"></a></p>\n`;
    });
  if (!page.startsWith("docs/reference/")) return converted;
  return converted.replace(FIRST_CELL, (cell, text, name) => (javadoc.has(name) ? `| [\`${text}\`](${link(javadoc.get(name))}) |` : cell));
}

/** The Javadoc page of each package, and of each class by its simple name. */
function javadocPages() {
  const found = fs.readdirSync(path.join(target, "api"), { recursive: true }).filter((file) => /^dev\/.*\.html$/.test(file));
  const name = (file) => (file.endsWith("/package-summary.html") ? path.dirname(file).replaceAll("/", ".") : path.basename(file, ".html"));
  return new Map(found.map((file) => [name(file), `api/${file}`]));
}

function write(file, content) {
  fs.mkdirSync(path.dirname(path.join(target, file)), { recursive: true });
  fs.writeFileSync(path.join(target, file), content);
}
