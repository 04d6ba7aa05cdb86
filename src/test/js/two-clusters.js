/** Runs two real clusters of one name. The arguments are `java` and the jar. Prints `passed` at the end. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '../../main/js/client.js';

const [java, jar] = process.argv.slice(2);

/** @returns {Promise<number[]>} */
async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map(server => once(server, 'listening')));
  const ports = servers.map(server => server.address().port);
  await Promise.all(servers.map(server => once(server.close(), 'close')));
  return ports;
}

/** Starts a new cluster of one member, also at the address of an old one. */
function startMember([port, meshPort]) {
  const settings = { NAME: 'twins', PORT: '0', MESH_PORT: meshPort, JOIN: `127.0.0.1:${meshPort}` };
  const env = Object.fromEntries([
    ...Object.entries(process.env).filter(([name]) => !name.startsWith('CARABINER_')),
    ...Object.entries(settings).map(([name, value]) => [`CARABINER_CLUSTER_${name}`, value]),
  ]);
  const flags = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-jar', jar];
  const data = mkdtempSync(join(tmpdir(), 'carabiner-twin'));
  const command = [...flags, 'node', `--port=${port}`, `--data-dir=${data}`];
  const member = spawn(java, command, { env, stdio: ['ignore', 'ignore', 'inherit'] });
  process.on('exit', () => {
    member.kill('SIGKILL');
    rmSync(data, { recursive: true, maxRetries: 3 });
  });
  return member;
}

async function until(condition) {
  const deadline = performance.now() + 120_000;
  while (!await condition()) {
    assert.ok(performance.now() < deadline, String(condition));
    await pause(50);
  }
}

const ports = await freePorts(4);
const [own, other] = [ports.slice(0, 2), ports.slice(2)];
const [ownUrl, otherUrl] = [own, other].map(([port]) => `http://127.0.0.1:${port}`);
const warnings = [];
console.warn = (_, warning) => warnings.push(warning);

const first = startMember(own);
const client = connect([ownUrl, otherUrl]);
const lease = await client.locks.acquire('a', { ttl: 600_000, wait: 120_000, renew: false });
const { clusterId } = client.welcome;
let successor;
client.locks.acquire('a').then(granted => (successor = granted));

startMember(other);
await until(() => fetch(`${otherUrl}/health/ready`).then(({ ok }) => ok, () => false));
first.kill('SIGKILL');
await once(first, 'exit');
await until(() => successor || warnings.length > 0);
assert.equal(successor, undefined, 'the other cluster has granted a held lock');
await assert.rejects(client.locks.acquire('a', { wait: 0 }), { message: new RegExp(`${other[0]}/v1/ws leads to another`) });
assert.ok(lease.held());

startMember(own);
await until(() => successor);
assert.equal(lease.signal.reason.code, 'lost');
assert.ok(client.url.includes(`:${own[0]}/`));
assert.notEqual(client.welcome.clusterId, clusterId);

await client.close();
console.log('passed');
process.exit();
