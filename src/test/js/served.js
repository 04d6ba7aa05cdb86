/** Uses a lone copy of `/client.js` from the real member whose URL is the argument. Prints `passed` at the end. */

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as entry from '../../main/js/client.js';

const url = process.argv[2];
const text = await (await fetch(new URL('/client.js', url))).text();
const folder = mkdtempSync(join(tmpdir(), 'carabiner-'));
const copy = join(folder, 'copy.mjs');
writeFileSync(copy, text);
const served = await import(pathToFileURL(copy)).finally(() => rmSync(folder, { recursive: true }));

assert.deepEqual(Object.keys(entry), ['CarabinerError', 'Client', 'Lease', 'connect']);
assert.deepEqual(Object.keys(served), Object.keys(entry));

const names = [...text.matchAll(/^(?:export )?(?:const|let|class|(?:async )?function\*?) ([\w$]+)/gm)].map(([, name]) => name);
const hiding = names.filter(name => name in globalThis);
assert.deepEqual(hiding, [], `${hiding}: hides a global from all joined modules (expected: another top-level name)`);

const client = served.connect(url, { holder: 'copy' });
const election = client.election('served');
await election.campaign(async lease => {
  assert.ok(lease instanceof served.Lease);
  assert.deepEqual(await election.leader(), { holder: 'copy', token: lease.token });
  await assert.rejects(client.locks.acquire(lease.lock, { wait: 0 }), served.CarabinerError);
});
await client.close();
console.log('passed');
