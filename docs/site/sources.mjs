// Renders the files and folders that pages link to, because the site has no repository browser to send the reader to.
import fs from "node:fs";
import path from "node:path/posix";

const LANGUAGES = { ".java": "java", ".kt": "kotlin", ".xml": "xml", ".yaml": "yaml", ".yml": "yaml", ".json": "json", ".sql": "sql" };
const REGION_MARK = /^ *(\/\/|#|--) (end)?region \S+\n/gm;
const INDEX = "source/index.md";

export class SourcePages {
  #files;
  #write;
  #added = new Set();

  /**
   * @param files the paths of all files in the repository
   * @param write stores a page, given its path and its text
   */
  constructor(files, write) {
    this.#files = files;
    this.#write = write;
  }

  /** Creates the page for a file, or for a folder and its files, and returns the page's path. */
  add(file, linkedFrom) {
    const page = pageOf(file);
    if (!this.#added.has(file)) {
      this.#added.add(file);
      const body = this.#files.includes(file) ? content(file) : this.#listing(file, linkedFrom);
      this.#write(page, `# ${path.basename(file)}\n\n\`${file}\`\n\n${body}`);
    }
    return page;
  }

  /** Writes the list of all source pages, and returns their lines for SUMMARY.md. */
  finish() {
    const added = [...this.#added].sort();
    this.#write(INDEX, `# Source files\n\nThe files that the documentation quotes or links to.\n\n${links(INDEX, added, "")}`);
    return `- [Source files](${INDEX})\n` + added.map((file) => `  - [${path.basename(file)}](${pageOf(file)})\n`).join("");
  }

  #listing(folder, linkedFrom) {
    const inside = this.#files.filter((file) => file.startsWith(`${folder}/`));
    if (inside.length === 0) throw new Error(`${linkedFrom} links to ${folder}, which is not in the repository`);
    inside.forEach((file) => this.add(file, folder));
    return links(pageOf(folder), inside, `${folder}/`);
  }
}

function pageOf(file) {
  return `source/${file}.md`;
}

function links(page, files, prefix) {
  return files.map((file) => `- [\`${file.slice(prefix.length)}\`](${path.relative(path.dirname(page), pageOf(file))})\n`).join("");
}

function content(file) {
  const text = fs.readFileSync(file, "utf8");
  if (text.includes("\0")) return "This is a binary file.\n";
  if (file.startsWith("docs/results/")) return table(text);
  const fence = (text.match(/`{3,}/g) ?? []).reduce((longest, each) => (each.length > longest.length ? each : longest), "``") + "`";
  return `${fence}${LANGUAGES[path.extname(file)] ?? "text"}\n${text.replace(REGION_MARK, "").trimEnd()}\n${fence}\n`;
}

/** Renders benchmark results, which are CSV files with every cell in quotes. */
function table(csv) {
  const [headings, ...rows] = csv.trimEnd().split("\n").map((line) => line.slice(1, -1).split('","'));
  return [headings, headings.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |\n`).join("");
}
