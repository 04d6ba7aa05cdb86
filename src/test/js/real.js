/** Uses sets, minimum holds and downgrades at the real member whose URL is the argument. Prints `passed` at the end. */

import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '../../main/js/client.js';

const url = process.argv[2];
const [one, other] = ['one', 'other'].map(holder => connect(url, { holder }));

/**
 * @param {string} name
 * @param {(lock: Record<string, any>) => boolean} condition
 * @returns {Promise<void>} resolves when the document of the lock meets the condition
 */
async function until(name, condition) {
  const deadline = performance.now() + 30_000;
  while (!condition(await other.locks.get(name))) {
    assert.ok(performance.now() < deadline, `${name}: ${condition}`);
    await pause(20);
  }
}

// Callers that write the names in opposite orders neither deadlock nor overlap.
const names = ['a', '\uFF5E', '\u{1F600}'];
const tokens = [];
let inside = 0;
await Promise.all([[one, names], [other, names.toReversed()]].map(async ([client, order]) => {
  for (let round = 0; round < 20; round++) {
    await client.locks.requestAll(order, { wait: 60_000 }, async set => {
      assert.equal(++inside, 1);
      const { token } = set.get('\uFF5E');
      assert.equal((await client.locks.get('\uFF5E')).holders[0].token, token);
      tokens.push(token);
      inside--;
    });
  }
}));
assert.deepEqual(tokens, [...new Set(tokens)].sort((first, second) => first - second));

// A maximum hold ends the lease, and a semaphore may have two limits.
const aborted = ({ signal }) => new Promise(resolve => signal.addEventListener('abort', resolve));
await assert.rejects(one.locks.request('hung', { atMost: 50 }, aborted), { code: 'lost' });
await assert.rejects(one.locks.acquire('hung', { atMost: 0 }), { message: /^atMost: 0/ });
await assert.rejects(one.locks.acquire('hung', { holding: ['a'] }), { message: /^holding: / });
await one.locks.semaphore('pool', 2).request(old =>
  other.locks.semaphore('pool', 5).request({ otherLimits: true, holding: [old] }, lease => assert.ok(lease.held())));

// A set that is not granted holds nothing, not even for its minimum hold.
await other.locks.request('b', async () => {
  await assert.rejects(one.locks.requestAll(['b', 'a'], { wait: 200, atLeast: 600_000 }, assert.fail), { code: 'timeout' });
  assert.equal(await one.locks.requestAll(['b', 'a'], { ifAvailable: true }, set => set), null);
  await until('a', ({ state }) => state === 'free');
});

// A minimum hold outlives its client, whether the work or `close` releases the lease.
const leaving = connect(url);
await leaving.locks.requestAll(['job/1', 'job/2'], { atLeast: 600_000 }, () => {});
await leaving.election('e').campaign({ atLeast: 600_000 }, () => {});
await leaving.locks.acquire('job/3', { atLeast: 600_000 });
await leaving.close();
for (const name of ['job/1', 'job/2', 'job/3', 'election/e']) {
  await until(name, ({ holders }) => holders[0].kept === true && holders[0].remaining > 400_000);
  assert.equal(await other.locks.acquire(name, { ifAvailable: true }), null);
}
assert.equal(await other.election('e').leader(), null);

// A counter beyond 2^53 is exact, or its call fails.
const counter = 'large';
await assert.rejects(one.call('counter.add', { counter, delta: 2 ** 60 }), { code: 'bad_request' });
await assert.rejects(one.call('counter.add', { counter, delta: 2n ** 60n + 1n }), { code: 'internal' });
assert.equal((await one.call('counter.get', { counter }, { bigint: true })).value, 2n ** 60n + 1n);

// The next holder comes when the hold is over.
const began = performance.now();
await one.locks.request('short', { atLeast: 500 }, () => {});
assert.ok((await other.locks.request('short', { wait: 20_000 }, () => performance.now())) - began >= 500);

// A socket that closes frees only the locks that have asked for that, and never one with a hold.
let socket;
const tab = connect(url, {
  WebSocket: class extends WebSocket {
    constructor(...args) {
      if (socket) {
        throw new Error('the tab is closed');
      }
      super(...args);
      socket = this;
    }
  },
});
await tab.locks.acquire('tab/hold', { atLeast: 600_000, ttl: 600_000 });
await tab.locks.acquire('tab/plain', { ttl: 600_000 });
await tab.locks.acquire('tab/release', { ttl: 600_000, onClose: 'release' });
socket.close(1000);
await until('tab/release', ({ state }) => state === 'free');
assert.equal((await other.locks.get('tab/plain')).state, 'held');
assert.equal((await other.locks.get('tab/hold')).state, 'held');

// A waiting reader joins a writer that downgrades.
await one.locks.request('catalog', async lease => {
  const reader = other.locks.request('catalog', { mode: 'shared', wait: 60_000 }, () => other.locks.get('catalog'));
  await until('catalog', ({ waiting }) => waiting === 1);
  await lease.downgrade();
  const { mode, holders } = await reader;
  assert.deepEqual([lease.mode, mode, holders.length, holders[0].token], ['shared', 'shared', 2, lease.token]);
});
await one.locks.semaphore('printers', 2).request(lease => assert.rejects(lease.downgrade(), { code: 'conflict' }));

// Leases are renewed together.
const sent = [];
const many = connect(url, {
  WebSocket: class extends WebSocket {
    send(text) {
      sent.push(JSON.parse(text).op);
      super.send(text);
    }
  },
});
const leases = await Promise.all(Array.from({ length: 300 }, (_, number) => many.locks.acquire(`many/${number}`, { ttl: 9_000 })));
await until('many/299', ({ holders }) => holders[0].renewals > 0 && sent.includes('lock.renewAll'));
await Promise.all(leases.map(lease => lease.release()));

await Promise.all([many.close(), one.close(), other.close(), tab.close()]);
console.log('passed');
