/** Tests `requestAll`. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

let members;
let client;
let grant;

beforeEach(async () => {
  members = new Members();
  grant = members.on['lock.acquire'];
  client = connect('http://a:8080', { WebSocket: members.WebSocket });
  await settle();
});

afterEach(async () => {
  const closed = client.close();
  await time.pass(15_000);
  await closed;
});

/**
 * @param {string} op
 * @returns {string[]} the locks of all requests of this operation
 */
const locksOf = op => members.asked(op).map(({ args }) => args.lock);

const never = () => assert.fail('the callback has run');

/** @param {...string} names the locks that another client has: a wait for them gets no answer */
function taken(...names) {
  members.on['lock.acquire'] = args => {
    if (names.includes(args.lock) && args.wait === 0) {
      throw 'held';
    }
    return names.includes(args.lock) ? undefined : grant(args);
  };
}

/** @param {number} waited after how long the member grants the newest acquire */
function grantLast(waited) {
  const { id, args, socket } = members.asked('lock.acquire').at(-1);
  socket.say({ id, ok: true, result: { ...grant(args), waited } });
}

/** @param {string} lock whose lease is broken */
function broken(lock) {
  const index = locksOf('lock.acquire').indexOf(lock);
  const { leaseId } = members.asked('lock.acquire')[index].args;
  members.socket.say({ event: 'lock.lost', data: { lock, leaseId, token: 101 + index, reason: 'broken' } });
}

test('locks are taken in the order of their UTF-8 bytes, each with a token, and all are released', async () => {
  const names = ['\u{1F600}', '\uFF5E', 'ab', 'a', 'B', '10', '9'];
  const inOrder = ['10', '9', 'B', 'a', 'ab', '\uFF5E', '\u{1F600}'];
  const result = await client.locks.requestAll(Object.freeze(names), set => {
    assert.deepEqual([set.held(), set.signal.aborted, locksOf('lock.release')], [true, false, []]);
    assert.deepEqual(set.leases.map(({ lock }) => lock), inOrder);
    assert.throws(() => set.get('c'), /name: c \(expected: one of 10, 9, /);
    return names.map(name => set.get(name).token);
  });

  assert.deepEqual(result, [107, 106, 105, 104, 103, 101, 102]);
  assert.deepEqual([locksOf('lock.acquire'), locksOf('lock.release')], [inOrder, inOrder]);
});

test('bad names and options are refused before anything is sent', async () => {
  const many = count => Array.from({ length: count }, (_, index) => `n${index}`);
  const refused = (names, message) =>
    assert.rejects(client.locks.requestAll(names, never), { code: 'bad_request', message });
  await refused([], 'names: 0 names (expected: 1 to 100)');
  await refused(many(101), 'names: 101 names (expected: 1 to 100)');
  await refused(['a', 'b', 'a'], 'names: "a" twice (expected: each name once)');
  for (const name of ['', '.', '..', 'z\n', 'z\u0085', 'z\uD83D', 'é'.repeat(257)]) {
    await refused(['!', name], /expected: 1 to 512 bytes/);
  }
  for (const names of ['ab', undefined, ['a', 7]]) {
    await assert.rejects(client.locks.requestAll(names, never), { name: 'TypeError', message: /array of strings/ });
  }
  await assert.rejects(client.locks.requestAll(['a'], {}), /callback: missing/);
  await assert.rejects(client.locks.requestAll(['a'], { wiat: 1 }, never), /wiat: unknown option/);
  await assert.rejects(client.locks.requestAll(['a'], { signal: AbortSignal.abort() }, never), { name: 'AbortError' });
  assert.deepEqual(members.requests, []);

  const most = [...many(98), '...', 'é'.repeat(256)];
  assert.equal(await client.locks.requestAll(most, set => set.leases.length), 100);
});

test('one wait serves all locks, and what is held is renewed meanwhile', async () => {
  taken('b', 'c');
  const outcome = watched(client.locks.requestAll(['c', 'b', 'a'], { wait: 60_000 }, never));
  await time.pass(45_000);
  assert.deepEqual(locksOf('lock.renew'), ['a', 'a', 'a', 'a']);
  grantLast(45_000);
  await time.pass(15_000);
  members.socket.say({ id: members.asked('lock.acquire').at(-1).id, ok: false, error: { code: 'timeout' } });
  await settle();

  assert.deepEqual(members.asked('lock.acquire').map(({ args }) => args.wait), [60_000, 60_000, 15_000, 0]);
  assert.deepEqual([outcome.failure.code, outcome.failure.message], ['timeout', 'c: the lock was not granted in time']);
  assert.deepEqual(locksOf('lock.release'), ['a', 'b']);
});

test('a free lock is taken although the wait is over', async () => {
  taken('a');
  const outcome = watched(client.locks.requestAll(['a', 'b'], { wait: 100 }, set => set.leases.length));
  await time.pass(150);
  grantLast(100);
  await settle();

  assert.deepEqual([outcome, members.asked('lock.acquire')[1].args.wait], [{ value: 2 }, 0]);
});

test('with ifAvailable, the callback gets null once the free locks are given back', async () => {
  taken('b');
  const seen = await client.locks.requestAll(['a', 'b', 'c'], { ifAvailable: true, atLeast: 5_000 },
    set => [set, members.asked('lock.release').map(({ args }) => [args.lock, args.after])]);

  assert.deepEqual(seen, [null, [['a', undefined]]]);
  assert.deepEqual(locksOf('lock.acquire'), ['a', 'b']);
  await assert.rejects(client.locks.requestAll(['a', 'b'], { wait: 0 }, never), { code: 'held', message: /^b: / });
});

test('an abort gives all back at once, even if the cancel is not answered', async () => {
  taken('b');
  members.on['lock.cancel'] = () => undefined;
  const abort = new AbortController();
  const outcome = watched(client.locks.requestAll(['a', 'b'], { signal: abort.signal }, never));
  await settle();
  abort.abort('enough');
  await settle();
  assert.deepEqual([locksOf('lock.release'), locksOf('lock.cancel')], [['a'], ['b']]);
  await time.pass(2_000);

  assert.deepEqual(outcome, { failure: 'enough' });
});

test('a loss before the set is whole ends the wait, and gives the others back', async () => {
  taken('c');
  const outcome = watched(client.locks.requestAll(['a', 'b', 'c'], never));
  await settle();
  broken('a');
  await settle();

  assert.equal(outcome.failure.code, 'lost');
  assert.equal(outcome.failure.message, 'the lease of a ended before all locks were granted');
  assert.deepEqual([locksOf('lock.cancel'), locksOf('lock.release')], [['c'], ['a', 'b']]);
});

test('a loss under the work aborts the one signal, and the other locks stay until the work has ended', async () => {
  const abort = new AbortController();
  const outcome = client.locks.requestAll(['a', 'b'], { signal: abort.signal }, async set => {
    abort.abort(); // It ends waits only.
    assert.equal(set.signal.aborted, false);
    broken('b');
    await time.pass(60_000);
    assert.deepEqual([set.held(), set.signal.reason.details.reason], [false, 'broken']);
    assert.deepEqual([set.get('a').held(), locksOf('lock.release')], [true, []]);
  });

  await assert.rejects(outcome, { code: 'lost', message: 'the lease of b was lost before the work had ended' });
  assert.deepEqual(locksOf('lock.release'), ['a', 'b']);
});

test('a failure of the work is passed on, and all locks are released', async () => {
  await assert.rejects(client.locks.requestAll(['a', 'b'], () => Promise.reject(new Error('mine'))), /mine/);

  assert.deepEqual(locksOf('lock.release'), ['a', 'b']);
});

test('a minimum hold and the end of renewals begin when the set is whole', async () => {
  taken('b');
  watched(client.locks.requestAll(['a', 'b'], { atLeast: 20_000, renew: false },
    () => new Promise(resolve => setTimeout(resolve, 12_000))));
  await time.pass(45_000);
  grantLast(45_000);
  await time.pass(12_000);

  assert.deepEqual(locksOf('lock.renew'), ['a', 'a', 'a', 'a']);
  assert.deepEqual(members.asked('lock.release').map(({ args }) => args.after), [8_000, 8_000]);
});

test('close lets the work under a set end, and frees what an unfinished set has taken', async () => {
  taken('d');
  const working = watched(client.locks.requestAll(['a', 'b'], () => new Promise(done => setTimeout(done, 5_000))));
  const waiting = watched(client.locks.requestAll(['c', 'd'], { atLeast: 60_000 }, never));
  await settle();
  watched(client.close());
  await time.pass(4_900);
  assert.equal(waiting.failure.code, 'unavailable');
  assert.deepEqual(members.asked('lock.release').map(({ args }) => [args.lock, args.after]), [['c', undefined]]);
  await time.pass(100);

  assert.deepEqual([working, locksOf('lock.release')], [{ value: undefined }, ['c', 'a', 'b']]);
});

for (const how of ['close', 'abort', 'loss']) {
  test(`a ${how} at any moment leaves no lock held, and no work starts without all of them`, async () => {
    const ran = new Set();
    for (let ticks = 0; ticks < 40; ticks++) {
      await client.close();
      members = new Members();
      client = connect('http://a:8080', { WebSocket: members.WebSocket });
      await settle();
      const abort = new AbortController();
      let start = 'none';
      const outcome = watched(client.locks.requestAll(['a', 'b'], { signal: abort.signal },
        set => (start = set.held() && !set.signal.aborted)));
      for (let tick = 0; tick < ticks; tick++) {
        await null;
      }
      ({ close: () => client.close(), abort: () => abort.abort(), loss: () => broken('a') })[how]();
      await time.pass(3_000);

      const ended = new Set([...locksOf('lock.release'), ...locksOf('lock.cancel')]);
      assert.deepEqual(ended, new Set(locksOf('lock.acquire')), `after ${ticks} ticks`);
      assert.notEqual(start, false, `after ${ticks} ticks`);
      assert.notDeepEqual(outcome, {}, `after ${ticks} ticks`);
      ran.add(start);
    }
    assert.deepEqual(ran, new Set(['none', true]));
  });
}
