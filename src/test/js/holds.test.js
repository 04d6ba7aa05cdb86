/** Tests the option `atLeast`, and what watchers make of a lock that is only kept. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

let members;
let client;

beforeEach(async () => {
  members = new Members();
  client = connect('http://a:8080', { WebSocket: members.WebSocket });
  await settle();
});

afterEach(async () => {
  const closed = client.close();
  await time.pass(3_500);
  await closed;
});

/** @returns {(number | undefined)[]} the `after` of each release */
const afters = () => members.asked('lock.release').map(({ args }) => args.after);

test('a release asks for the rest of the hold, and is a plain one once that is over', async () => {
  await client.locks.request('a', { atLeast: 30_000 }, () => time.pass(4_000));
  await client.locks.request('a', { atLeast: 3_000 }, () => time.pass(3_000));
  await assert.rejects(client.locks.request('a', { atLeast: 500 }, () => Promise.reject(new Error('mine'))), /mine/);
  await time.pass(60_000);

  assert.deepEqual(afters(), [26_000, undefined, 500]);
  assert.deepEqual(members.asked('lock.renew'), []);
});

test('a lease with a hold does not end with its socket, and close asks for the rest', async () => {
  await client.locks.acquire('a', { atLeast: 30_000 });
  await client.locks.acquire('b', { atLeast: 0 });
  await time.pass(1_000);
  await client.close();

  assert.deepEqual(members.asked('lock.acquire').map(({ args }) => args.onClose), ['keep', undefined]);
  assert.deepEqual(afters(), [29_000, undefined]);
});

test('no repeat of a release prolongs the hold', async () => {
  const lease = await client.locks.acquire('a', { atLeast: 30_000 });
  const end = time.millis + 30_000;
  members.on['lock.release'] = () => undefined;
  const released = watched(lease.release());
  await time.pass(2_000);
  members.on['lock.release'] = args => {
    if (afters().length < 4) {
      throw 'unavailable';
    }
    return args;
  };
  members.socket.end(1006);
  await time.pass(2_000);

  assert.deepEqual([released, afters().length], [{ value: undefined }, 4]);
  for (const { at, args } of members.asked('lock.release')) {
    assert.ok(Math.abs(at + args.after - end) < 2, `${args.after} at ${at} (expected: an end at ${end})`);
  }
});

test('a bad hold is refused before anything is sent', async () => {
  for (const atLeast of [-1, NaN, Infinity, 86_400_001]) {
    await assert.rejects(client.locks.acquire('a', { atLeast }), { code: 'bad_request', message: /^atLeast: / });
  }
  await assert.rejects(client.locks.acquire('a', { atLeast: '30s' }), /atLeast: 30s \(expected: a number/);
  await assert.rejects(client.locks.acquire('a', { atLeast: 1, onClose: 'release' }), /expected: keep/);

  assert.deepEqual(members.requests, []);
});

test('too long a hold, asked for before the member has told its bounds, gives the lock back', async () => {
  await client.close();
  client = connect('http://a:8080', { WebSocket: members.WebSocket });

  await assert.rejects(client.locks.acquire('a', { atLeast: 86_400_001 }), { code: 'bad_request' });
  assert.equal(members.asked('lock.cancel').length, 1);
});

test('a leader whose lock is only kept does not lead', async () => {
  const document = { lock: 'election/e', holders: [{ holder: 'x', token: 1 }] };
  members.on['watch.start'] = ({ topics }) => ({ watching: topics, state: { [topics[0]]: document } });
  members.on['lock.get'] = () => document;
  const seen = [];
  client.election('e').observe(leader => seen.push(leader));
  await settle();
  document.holders[0].kept = true;
  members.socket.say({ event: 'lock.changed', data: { lock: 'election/e', token: 1, cause: 'renewed', kept: true } });
  await settle();

  assert.deepEqual(seen, [{ holder: 'x', token: 1 }, null]);
  assert.equal(await client.election('e').leader(), null);
});

test('a watch gets the state again if it has missed that a lock is kept, and only then', async () => {
  const document = { lock: 'a', holders: [{ token: 1 }, { token: 2 }] };
  members.on['watch.start'] = ({ topics }) => ({ watching: topics, state: { 'lock:a': document } });
  const seen = [];
  client.watch(['lock:a'], (event, data) => seen.push(data.cause ?? event));
  await settle();
  document.holders[0].kept = true;
  members.socket.say({ event: 'lock.changed', data: { lock: 'a', token: 1, cause: 'renewed', kept: true } });
  await time.pass(11_000);
  assert.deepEqual(seen, ['watching', 'renewed']);
  document.holders[1].kept = true;
  await time.pass(11_000);

  assert.deepEqual(seen, ['watching', 'renewed', 'watching']);
});

test('close under work that outlasts it leaves the lease to expire after its hold', async () => {
  client.locks.request('a', { ttl: 60_000, atLeast: 300_000 }, () => new Promise(() => {}));
  await time.pass(0);
  const closed = client.close();
  await time.pass(14_000);
  await closed;

  assert.deepEqual(afters(), []);
  assert.ok(members.asked('lock.renew').at(-1).args.ttl >= 289_000);
});

test('a number that JSON cannot hold is refused, and does not become the default', async () => {
  await assert.rejects(client.locks.acquire('a', { ttl: NaN }), { code: 'bad_request', message: /ttl: NaN/ });

  assert.deepEqual(members.asked('lock.acquire'), []);
});

test('close under work does not renew a lease that outlasts its hold', async () => {
  client.locks.request('a', { ttl: 60_000, atLeast: 30_000 }, () => new Promise(() => {}));
  await time.pass(0);
  await Promise.all([client.close(), time.pass(14_000)]);

  assert.deepEqual([afters(), members.asked('lock.renew')], [[], []]);
});
