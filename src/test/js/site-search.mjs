// Searches the built site with its own scripts, as its pages do. .ci/site runs this.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { createContext, runInContext } from 'node:vm';

const site = 'target/site';
const page = createContext({ search: {} });
page.window = page;
for (const name of ['elasticlunr-', 'search-', 'searchindex-']) {
  runInContext(readFileSync(`${site}/${readdirSync(site).find(file => file.startsWith(name))}`, 'utf8'), page);
}
const index = page.elasticlunr.Index.load(page.search.index);

for (const [query, wanted] of [
  ['celery', 'python-reference.html#forks-interrupts-and-exit'],
  ['coldStartGrace', 'configuration.html#settings'],
  ['locks.coldStartGrace', 'configuration.html#settings'],
  ['heldAtMost', 'recipes.html#a-maximum-hold'],
  ['--begin-anew', 'recovery.html#recovering-from-a-lost-quorum'],
  ['fencing token', 'concepts.html#fencing-tokens'],
]) {
  const found = index.search(query, page.search.search_options).map(result => page.search.doc_urls[result.ref]);
  assert.ok(found.slice(0, page.search.results_options.limit_results).includes(wanted), `${query}: ${found}`);
}
