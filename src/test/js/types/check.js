/**
 * Compiles the programs of this folder and the samples of the pages under strict TypeScript, in a project that has
 * installed the package. Prints `passed` at the end.
 */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const tsc = join(root, '.ci/node_modules/.bin/tsc');
const project = mkdtempSync(join(tmpdir(), 'carabiner-types-'));

/**
 * @param {string} path relative to the repository
 * @returns {string}
 */
function read(path) {
  return readFileSync(join(root, path), 'utf8');
}

/**
 * @param {string} name
 * @param {string} text
 * @returns {string} the path of the new file of the project
 */
function add(name, text) {
  writeFileSync(join(project, name), text);
  return join(project, name);
}

/**
 * @param {string} name of a file of this folder
 * @returns {string} the path of its copy in the project
 */
function copy(name) {
  return add(name, read(`src/test/js/types/${name}`));
}

/**
 * @param {string} page
 * @returns {string[]} the paths of its samples in the project. They import the package, and not from a member
 */
function samplesOf(page) {
  return [...read(page).matchAll(/^```[jt]s\n(.*?)^```/gms)].map(([, code], index) =>
    add(`${page.replaceAll('/', '-')}-${index + 1}.ts`, code.replace(/'[^']*\/client\.js'/, "'carabiner-client'")));
}

/**
 * @param {string[]} files
 * @param {Record<string, unknown>} more options, as in a tsconfig.json
 */
function assertCompiles(files, more) {
  const settings = { strict: true, noEmit: true, module: 'nodenext', types: [], skipDefaultLibCheck: true, ...more };
  const config = add('tsconfig.json', JSON.stringify({ compilerOptions: settings, files }));
  const { status, stdout, stderr } = spawnSync(tsc, ['--project', config], { encoding: 'utf8' });
  assert.equal(status, 0, stdout + stderr);
}

try {
  add('package.json', '{"type": "module"}');
  cpSync(join(root, 'src/main/js'), join(project, 'node_modules/carabiner-client'), { recursive: true });

  const manual = readdirSync(join(root, 'src/site/markdown')).filter(name => name.endsWith('.md'));
  const samples = ['README.md', 'src/main/js/README.md', ...manual.map(name => `src/site/markdown/${name}`)].flatMap(samplesOf);
  assert.ok(samples.length >= 10, `${samples.length} samples`);
  const codes = [...read('src/main/java/dev/carabiner/ErrorCode.java').matchAll(/^ +([A-Z_]+)\(\d+\)/gm)]
    .map(([, name]) => `${name.toLowerCase()}: true`);
  const allCodes = add('codes.ts', `export const all: Record<import('carabiner-client').ErrorCode, true> = { ${codes} };`);

  assertCompiles([...samples, allCodes, ...['samples.d.ts', 'es2020.ts', 'right.ts', 'wrong.ts'].map(copy)],
    { target: 'es2022', lib: ['es2022', 'dom', 'esnext.disposable'] });
  // A project that knows nothing of `await using`, and tells a missing option from an undefined one.
  assertCompiles([copy('es2020.ts')], { target: 'es2020', lib: ['es2020', 'dom'], exactOptionalPropertyTypes: true });
} finally {
  rmSync(project, { recursive: true });
}
console.log('passed');
