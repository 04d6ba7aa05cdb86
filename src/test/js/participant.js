/** Tries partitions at the real member whose URL is the first argument. Then takes part in a group until its input ends. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '../../main/js/client.js';

const [url, name] = process.argv.slice(2);
const client = connect(url, { holder: 'script' });
const idle = { start() {}, stop() {} };

async function until(condition) {
  const deadline = performance.now() + 50_000;
  while (!await condition()) {
    assert.ok(performance.now() < deadline, `${condition}`);
    await pause(20);
  }
}

assert.throws(() => client.locks.partitions('', 1, idle), /name: ""/);
assert.throws(() => client.locks.partitions(name, 4_097, idle), /count: 4097/);
assert.throws(() => client.locks.partitions(name, 1, { start() {} }), /handler: /);

const own = `${name}/own`;
const group = `carabiner.partitions/${own}/group`;
const conflicts = () =>
  assert.rejects(client.locks.partitions(own, 2, idle).ready(), { code: 'conflict', message: /^count: 2 \(expected: 1,/ });
const story = [];
let stopped = null;
const alone = client.locks.partitions(own, 1, { ttl: 20_000 }, {
  start: () => story.push('start'),
  stop: () => story.push('stop') && stopped,
});
await until(() => alone.running().has(0));
await conflicts();

// Without its place, a participant stops all, and joins again.
await client.call('lock.break', { lock: group, reason: 'test' });
await until(() => story.length === 3);
assert.deepEqual(story, ['start', 'stop', 'start']);

// A partition that still stops keeps another count out.
let finish;
stopped = new Promise(resolve => (finish = resolve));
const closed = alone.close();
await until(async () => (await client.locks.get(group)).state === 'free');
await conflicts();
finish();
await closed;
assert.deepEqual((await client.locks.query({ prefix: `carabiner.partitions/${own}/` })).held, []);

let running = 0;
let participants = 0;
const mixed = client.locks.partitions(name, 12, { start: () => running++, stop: () => pause(20).then(() => running--) });
mixed.onChange(all => (participants = all.length));
await until(() => running === 3 && participants === 4);
console.log('runs 3 among 4');
await once(process.stdin.resume(), 'end');
await client.close();
assert.equal(running, 0);
