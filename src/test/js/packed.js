/**
 * Packs the npm package, installs it in a CommonJS project, and uses it there with the real member whose URL is the
 * argument. Prints `passed` at the end.
 */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../../..');
const sources = join(root, 'src/main/js');
const tools = join(root, '.ci/node_modules/.bin');
using project = mkdtempDisposableSync(join(tmpdir(), 'carabiner-package-'));

const FILES = {
  'package.json': JSON.stringify({ jest: { cacheDirectory: 'cache', watchman: false } }),
  'lock.test.js': `
    const { CarabinerError, connect } = require('carabiner-client');

    test('takes a lock', async () => {
      const client = connect('${process.argv[2]}');
      await client.locks.request('jest', { metadata: { bytes: Buffer.from('a') } }, async () => {
        expect((await client.locks.get('jest')).holders[0].metadata).toEqual({ bytes: 'YQ==' });
        await expect(client.locks.acquire('jest', { wait: 0 })).rejects.toBeInstanceOf(CarabinerError);
      }).finally(() => client.close());
    });`,
  'required.cts': `
    import { connect, type Lease } from 'carabiner-client';

    export const lease: Promise<Lease> = connect().locks.acquire('a');
    // @ts-expect-error: a name is a string
    connect().locks.acquire(1);`,
  'imported.mts': `
    import type { Lease } from 'carabiner-client';
    import { lease } from './required.cjs';

    export const same: Lease = await lease;`,
};

function run(program, ...args) {
  const env = { ...process.env, npm_config_cache: join(project.path, 'cache'), npm_config_offline: 'true' };
  const { status, stdout, stderr } = spawnSync(program, args, { cwd: project.path, env, encoding: 'utf8', timeout: 60_000 });
  assert.equal(status, 0, stdout + stderr);
  return stdout.trim();
}

Object.entries(FILES).forEach(([name, text]) => writeFileSync(join(project.path, name), text));
const before = readdirSync(sources);
run('npm', 'install', `./${run('npm', 'pack', '--silent', sources)}`);

run(join(tools, 'jest'), '--runInBand');
run(join(tools, 'tsc'), '--module', 'node16', '--strict', '--noEmit', 'required.cts', 'imported.mts');
assert.equal(run('node', '--no-require-module', '--print', "Object.keys(require('carabiner-client')).sort().join()"),
  'CarabinerError,Client,Lease,connect');
// Two copies would have two classes of errors, and `instanceof` would miss one.
run('node', '--eval', "import('carabiner-client').then(({ connect }) => assert.equal(connect, require('carabiner-client').connect))");

assert.deepEqual(readdirSync(sources), before);
assert.deepEqual(readdirSync(join(project.path, 'node_modules/carabiner-client')).sort(), [...before, 'client.cjs', 'client.d.cts'].sort());
console.log('passed');
