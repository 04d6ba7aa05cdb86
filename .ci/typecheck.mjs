// Runs the checks of `tsc --checkJs --strict` on the files given, whose paths are relative to the project.
// The tsc command would also check every file that they import, exempt or not. Here, those only supply types.
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

/** @type {ts.CompilerOptions} */
const COMMON = { checkJs: true, strict: true, noEmit: true, skipLibCheck: true, target: ts.ScriptTarget.ES2023 };

/** @type {ts.CompilerOptions} */
const BROWSER = {
  ...COMMON,
  lib: ['lib.es2023.d.ts', 'lib.dom.d.ts', 'lib.dom.iterable.d.ts'],
  types: [],
  module: ts.ModuleKind.ES2022,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  moduleDetection: ts.ModuleDetectionKind.Force,
  // The build writes the joined client into the folder of the dashboard.
  rootDirs: [resolve('src/main/js'), resolve('src/main/resources/dev/carabiner/internal/gateway/http/dashboard')],
};

/** @type {ts.CompilerOptions} */
const NODE = {
  ...COMMON,
  lib: ['lib.es2023.d.ts'],
  types: ['node'],
  typeRoots: [fileURLToPath(new URL('node_modules/@types', import.meta.url))],
  module: ts.ModuleKind.NodeNext,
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
 * @param {ts.CompilerOptions} options
 * @returns {ts.Diagnostic[]} the errors in these files, and none in the files that they import
 */
function check(files, options) {
  if (files.length === 0) {
    return [];
  }
  const program = ts.createProgram(files, options);
  return files.flatMap(file => ts.getPreEmitDiagnostics(program, program.getSourceFile(file)));
}

const files = process.argv.slice(2);
const errors = ts.sortAndDeduplicateDiagnostics([
  ...check(files.filter(runsInBrowser), BROWSER),
  ...check(files.filter(file => !runsInBrowser(file)), NODE),
]);
process.stdout.write(ts.formatDiagnostics(errors, ts.createCompilerHost(COMMON)));
process.exitCode = errors.length === 0 ? 0 : 1;
