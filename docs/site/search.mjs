// Fails unless each common search term finds its page among the first three results. It runs the site's own index and search library.
import fs from "node:fs";
import path from "node:path/posix";
import vm from "node:vm";

const WORST_RANK = 3;
const EXPECTED = {
  backup: "guide/backups",
  "consistent hashing": "guide/sharding",
  "dead letter": "guide/delivery-guarantees",
  "dependency injection": "guide/dependency-injection",
  DevelopmentCluster: "guide/testing",
  Flyway: "reference/postgres",
  "graceful shutdown": "guide/lifecycle",
  idempotent: "guide/calls",
  latency: "performance",
  passivation: "guide/persistence",
  retry: "guide/delivery-guarantees",
  "rolling upgrade": "reference/upgrading",
  saga: "guide/sagas",
  projection: "guide/queries",
  serialization: "guide/schema-evolution",
};

const site = process.argv[2];
const browser = vm.createContext({ window: { search: {} } });
for (const script of fs.readdirSync(site).filter((file) => /^(elasticlunr|searchindex)-.*\.js$/.test(file))) {
  vm.runInContext(fs.readFileSync(path.join(site, script), "utf8"), browser);
}
const { index, search_options: options, doc_urls: urls } = browser.window.search;
const searcher = browser.elasticlunr.Index.load(index);

for (const [term, page] of Object.entries(EXPECTED)) {
  const first = searcher.search(term, options).slice(0, WORST_RANK).map((result) => urls[result.ref]);
  if (!first.some((url) => url.startsWith(`docs/${page}.html`))) {
    console.error(`A search for "${term}" must find docs/${page}.md, but starts with ${first.join(", ")}. Put the term in a heading of that page.`);
    process.exitCode = 1;
  }
}
