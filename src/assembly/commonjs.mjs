// Adds the CommonJS form of the JavaScript client to its folder, for loaders that cannot require an ES module, such as
// Jest's. `npm pack` runs this, and afterward with --remove. It needs no library, so that a clone can be packed offline.
// ClientJoiner sees to it that the modules fit into one scope, and have no other forms than these.
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';

const IMPORT = /^(?:import|export) \{[^}]*\} from '\.\/(.+)';/gm;
const EXPORT = /^export /gm;

/** @param {string} name */
const file = name => new URL(`../main/js/${name}`, import.meta.url);

/**
 * @param {string} module
 * @param {Set<string>} seen
 * @returns {string} its code, after that of the modules that it imports
 */
function join(module, seen = new Set()) {
  if (seen.has(module)) {
    return '';
  }
  seen.add(module);
  const text = readFileSync(file(module), 'utf8');
  const imported = [...text.matchAll(IMPORT)].map(([, name]) => join(name, seen));
  return imported.join('') + text.replace(IMPORT, '').replace(EXPORT, '');
}

if (process.argv.includes('--remove')) {
  rmSync(file('client.cjs'));
  rmSync(file('client.d.cts'));
} else {
  const names = Object.keys(await import(file('client.js').href));
  writeFileSync(file('client.cjs'), `'use strict';\n${join('client.js')}\nmodule.exports = { ${names.join(', ')} };\n`);
  copyFileSync(file('client.d.ts'), file('client.d.cts'));
}
