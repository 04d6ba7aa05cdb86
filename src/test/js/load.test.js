/** Tests a client with many leases and many acquires. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

const ALL_RENEWED = { ttl: 30_000, otherTtl: [], failed: [] };
const SATURATED = { code: 'too_many', details: { retryAfter: 1 } };

let members;
let client;

beforeEach(() => {
  members = new Members();
  members.welcome = { ...members.welcome, features: ['lock.renewAll'] };
  members.on['lock.renewAll'] = () => ALL_RENEWED;
  client = connect(['http://a:8080', 'http://b:8080'], { WebSocket: members.WebSocket });
  return settle();
});

afterEach(async () => {
  await Promise.all([client.close(), time.pass(3_000)]);
  assert.equal(time.timers.size, 0);
});

const silence = () => undefined;
const refusal = error => () => {
  throw error;
};
const start = (count, options = {}, prefix = '') =>
  Array.from({ length: count }, (_, number) => client.locks.acquire(`${prefix}${number}`, options));
const take = (...args) => Promise.all(start(...args));
const locksOf = op => members.asked(op).map(({ args }) => args.lock);
const bundles = () => members.asked('lock.renewAll').map(({ args }) => args.leases.map(({ lock }) => lock));
const bytes = ({ id, op, args }) => Buffer.byteLength(JSON.stringify({ id, op, args }));

async function reconnect() {
  members.requests = [];
  members.socket.end(1001);
  await time.pass(100);
}

test('leases that are due within a thirtieth of their ttl share a request, with their tokens', async () => {
  const leases = [];
  for (const name of ['a', 'b', 'c']) {
    leases.push(await client.locks.acquire(name));
    await time.pass(900);
  }
  await time.pass(40_000);

  assert.deepEqual(bundles(), Array(4).fill(['a', 'b']));
  assert.deepEqual(locksOf('lock.renew'), Array(4).fill('c'));
  assert.deepEqual(members.asked('lock.renewAll')[0].args.leases[1], { lock: 'b', leaseId: leases[1].leaseId, token: 102 });
  assert.ok(leases.every(lease => lease.held()));
});

test('short leases go alone, and those that are released or not to be renewed do not go', async () => {
  members.ttl = 4_999;
  await take(2, { ttl: 4_999 });
  await take(2, { renew: false }, 'manual');
  (await take(2, {}, 'released')).forEach(lease => lease.release());
  await time.pass(11_000);

  assert.deepEqual([bundles(), new Set(locksOf('lock.renew'))], [[], new Set(['0', '1'])]);
});

test('each lease has its own outcome, and counts from the sending', async () => {
  members.on['lock.renewAll'] = silence;
  const leases = await take(4);
  await time.pass(10_200);
  const failed = [{ index: 2, error: { code: 'lost' } }, { index: 3, error: { code: 'unavailable' } }];
  members.on['lock.renewAll'] = () => ({ ttl: 30_000, otherTtl: [{ index: 1, ttl: 60_000 }], failed });
  members.answer(members.asked('lock.renewAll')[0]);
  await settle();

  assert.deepEqual(leases.map(lease => Math.round(lease.remaining())), [29_480, 59_180, 0, 19_480]);
  await time.pass(400);
  assert.deepEqual(locksOf('lock.renew'), ['3']);
});

test('a new socket gets all leases at once, in requests that fit its frame in bytes', async () => {
  await take(100, {}, '鍵"'.repeat(20));
  members.frame = 2_048;
  await reconnect();

  assert.equal(bundles().flat().length + locksOf('lock.renew').length, 100);
  assert.ok(bundles().length <= 10 && members.requests.every(request => bytes(request) <= 2_048));
});

test('an unanswered request is repeated lease by lease at a member without lock.renewAll', async () => {
  members.on['lock.renewAll'] = silence;
  await take(3);
  await time.pass(10_100);
  delete members.welcome.features;
  await reconnect();

  assert.deepEqual([bundles(), locksOf('lock.renew')], [[], ['0', '1', '2']]);
});

test('a member that answers pings but no renewals is left', async () => {
  const first = members.socket;
  members.on['lock.renewAll'] = (_, socket) => (socket === first ? undefined : ALL_RENEWED);
  const [lease] = await take(2);
  await time.pass(40_000);

  assert.ok(lease.held());
});

test('a member that is late with a release is left only when it stops serving the burst', async () => {
  const [lease] = await take(1, {}, 'held');
  const first = members.socket;
  members.on['lock.release'] = silence;
  const grant = members.on['lock.acquire'];
  members.on['lock.acquire'] = silence;
  const abandon = new AbortController();
  watched(client.locks.acquire('abandoned', { wait: 60_000, signal: abandon.signal }));
  [...start(300, { wait: 60_000 }), lease.release()].forEach(watched);
  await settle();
  members.on['lock.acquire'] = (args, socket) => (args.lock === '0' ? grant(args, socket) : undefined);

  await time.pass(3_000);
  members.answer(members.asked('lock.acquire').find(({ args }) => args.lock === '0'));
  await time.pass(3_000);
  assert.equal(members.socket, first);

  abandon.abort(); // A member can cancel a wait without reaching any owner.
  await time.pass(2_000);
  assert.deepEqual(locksOf('lock.cancel').slice(0, 1), ['abandoned']);
  assert.notEqual(members.socket, first);
});

test('requests shrink if a proxy accepts less than the member', async () => {
  members.on['lock.renewAll'] = ({ leases }, socket) => (leases.length > 30 ? socket.end(1009) : ALL_RENEWED);
  const leases = await take(100);
  await time.pass(40_000);

  assert.ok(leases.every(lease => lease.held()));
});

test('a slow member gets a bounded number of renewals, and the rest as it answers', async () => {
  await take(6_000, { ttl: 90_000 });
  members.frame = 1_000_000;
  members.on['lock.renewAll'] = silence;
  await reconnect();
  await time.pass(3_500);
  assert.deepEqual(bundles().map(bundle => bundle.length), Array(4).fill(256));

  members.on['lock.renewAll'] = () => ALL_RENEWED;
  members.asked('lock.renewAll').forEach(request => members.answer(request));
  await settle();
  await time.pass(9_000);
  assert.equal(new Set(bundles().flat()).size, 6_000);
});

test('a new socket gets only a few of many leases early, if they are due soon anyway', async () => {
  await take(1_000);
  await reconnect();
  await time.pass(5_000);

  assert.equal(bundles().flat().length, 256);
});

test('a member that needs 1.5 s for each response still renews every lease in time', async () => {
  const leases = await take(6_000);
  members.frame = 1_000_000;
  members.on['lock.renewAll'] = silence;
  await reconnect();
  for (let round = 0; round < 40; round++) {
    await time.pass(1_500);
    const unanswered = members.asked('lock.renewAll');
    members.requests = [];
    members.on['lock.renewAll'] = () => ALL_RENEWED;
    unanswered.forEach(request => members.answer(request));
    members.on['lock.renewAll'] = silence;
    await settle();
  }

  assert.equal(leases.filter(lease => lease.held()).length, 6_000);
});

test('the messages of the member keep leases alive in a page whose timers do not run', async () => {
  const [lease] = await take(2);
  for (let round = 0; round < 6; round++) {
    time.millis += 20_000;
    members.socket.say({ event: 'ping', data: {} });
    await settle();
  }

  assert.deepEqual([lease.held(), bundles().length], [true, 6]);
});

test('renewals and releases pass a burst of acquires, but a cancel does not pass its own', async () => {
  const [lease] = await take(1, {}, 'held');
  members.requests = [];
  members.on['lock.acquire'] = silence;
  const abort = new AbortController();
  [...start(1_000), client.locks.acquire('last', { signal: abort.signal })].forEach(watched);
  abort.abort();
  [lease.renew(), lease.release()].forEach(watched);
  await settle();

  const ops = members.requests.map(({ op }) => op).filter(op => op !== 'ping');
  assert.deepEqual(['lock.renew', 'lock.release', 'lock.cancel'].map(op => ops.indexOf(op)), [200, 201, 1_003]);
  assert.deepEqual(locksOf('lock.acquire'), [...Array(1_000).keys(), 'last'].map(String));
});

test('on a new socket, renewals pass the waits that are repeated', async () => {
  await take(2, {}, 'held');
  members.on['lock.acquire'] = silence;
  start(1_000).forEach(watched);
  await settle();
  await reconnect();

  assert.equal(members.requests.findIndex(({ op }) => op === 'lock.renewAll'), 201);
  assert.equal(locksOf('lock.acquire').length, 1_000);
});

test('a saturated member gets few retries, and later all of them in their order', async () => {
  const grant = members.on['lock.acquire'];
  members.on['lock.acquire'] = refusal(SATURATED);
  const outcomes = start(1_000).map(watched);
  await time.pass(999);
  assert.equal(locksOf('lock.acquire').length, 1_000);
  await time.pass(3_900);
  assert.equal(locksOf('lock.acquire').length, 1_000 + 4 * 128);

  members.on['lock.acquire'] = grant;
  await time.pass(2_000);
  assert.ok(outcomes.every(({ value }, index) => value.token === 101 + index));
});

test('retries end with the wait, and the caller learns that the member was saturated', async () => {
  members.on['lock.acquire'] = refusal(SATURATED);
  const outcomes = start(1_000, { wait: 3_000 }).map(watched);
  await assert.rejects(client.locks.acquire('a', { ifAvailable: true }), SATURATED);
  await time.pass(3_001);
  members.requests = [];

  assert.ok(outcomes.every(({ failure }) => failure.code === 'too_many'));
  await time.pass(3_000);
  assert.deepEqual(locksOf('lock.acquire'), []);
});

test('too_many without retryAfter is final', async () => {
  members.on['lock.acquire'] = refusal('too_many');

  await assert.rejects(client.locks.acquire('a'), { code: 'too_many' });
});

test('a refused repeat is cancelled, because the first member may have granted it', async () => {
  members.on['lock.acquire'] = silence;
  start(1, { wait: 500 }).forEach(watched);
  await settle();
  members.on['lock.acquire'] = refusal(SATURATED);
  await reconnect();

  assert.deepEqual(locksOf('lock.cancel'), ['0']);
});

test('a flood of releases leaves the member reading, and lets renewals pass', async () => {
  const [, ...rest] = await take(1_500);
  await time.pass(9_000);
  members.on['lock.release'] = silence;
  rest.forEach(lease => lease.release().catch(() => {}));
  await time.pass(1_100);

  assert.deepEqual([members.asked('lock.release').length, members.asked('lock.renew').length], [400, 1]);
});

test('releases that take their acquires along stay within the window', async () => {
  members.on = {};
  const leases = Array.from({ length: 2_000 }, (_, number) => ({ lock: `${number}`, leaseId: 'a' }));
  leases.forEach(lease => watched(client.call('lock.acquire', lease)));
  leases.toReversed().forEach(lease => watched(client.call('lock.release', { ...lease, token: 1 })));
  await settle();

  assert.deepEqual([members.asked('lock.acquire').length, members.asked('lock.release').length], [600, 400]);
});
