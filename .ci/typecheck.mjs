// Runs `tsc --checkJs --strict` on the files given, whose paths are relative to the project.
// tsc also checks every file that they import, exempt or not. Here, those only supply types.
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const TSC = join(import.meta.dirname, 'node_modules/.bin/tsc');
const COMMON = { checkJs: true, strict: true, noEmit: true, skipLibCheck: true, target: 'es2023' };

const BROWSER = {
  ...COMMON,
  lib: ['es2023', 'dom'],
  types: [],
  module: 'es2022',
  moduleResolution: 'bundler',
  moduleDetection: 'force',
  // The build writes the joined client into the folder of the dashboard.
  rootDirs: [resolve('src/main/js'), resolve('src/main/resources/dev/carabiner/internal/gateway/http/dashboard')],
};

const NODE = {
  ...COMMON,
  lib: ['esnext'],
  types: ['node'],
  typeRoots: [join(import.meta.dirname, 'node_modules/@types')],
  module: 'nodenext',
};

/**
 * @param {string} file
 * @returns {boolean}
 */
function runsInBrowser(file) {
  return /^src\/(main\/(js|resources)|site)\//.test(file);
}

/**
 * @param {string[]} files
 * @param {object} compilerOptions
 * @returns {string[]} all errors but those in the JavaScript files that these import
 */
function check(files, compilerOptions) {
  if (files.length === 0) {
    return [];
  }
  using folder = mkdtempDisposableSync(join(tmpdir(), 'typecheck-'));
  const config = join(folder.path, 'tsconfig.json');
  writeFileSync(config, JSON.stringify({ compilerOptions, files: files.map(file => resolve(file)) }));
  const { status, stdout, stderr, error } = spawnSync(TSC, ['--project', config, '--pretty', 'false'], { encoding: 'utf8' });
  if (status !== 0 && !stdout) {
    throw error ?? new Error(`tsc: ${stderr}`);
  }
  // An error goes on in indented lines.
  return stdout.split(/^(?=\S)/m).filter(text => {
    const file = /^(.+?\.[cm]?js)\(\d+,\d+\): /.exec(text)?.[1];
    return file === undefined ? text !== '' : files.includes(file);
  });
}

const files = process.argv.slice(2);
const errors = [...check(files.filter(runsInBrowser), BROWSER), ...check(files.filter(file => !runsInBrowser(file)), NODE)];
process.stdout.write(errors.join(''));
process.exitCode = errors.length === 0 ? 0 : 1;
