/** Tests pages whose timers are frozen or throttled. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

let members;
let client;
let grant;

const silent = () => undefined;

/** The first member responds to no acquire or probe. Later members work. */
beforeEach(() => {
  members = new Members();
  grant = members.on['lock.acquire'];
  members.on['lock.acquire'] = (args, socket) => (socket === members.sockets[0] ? undefined : grant(args));
  client = connect(['http://a:8080', 'http://b:8080'], { WebSocket: members.WebSocket });
  return settle();
});

afterEach(() => Promise.all([client.close(), time.pass(15_000)]));

/** Lets time pass without timers, and then runs those that are due. */
function freeze(millis) {
  time.millis += millis;
  return time.pass(0);
}

/** Runs timers only once in each interval, as a browser does in a hidden page. */
async function throttle(interval, rounds) {
  for (let round = 0; round < rounds; round++) {
    await freeze(interval);
  }
}

for (const millis of [5_000, 12_000, 3_600_000]) {
  test(`after a freeze of ${millis} ms, the client reads what has arrived before it blames anyone`, async () => {
    members.on.ping = silent;
    await time.pass(1_300);
    const outcome = watched(client.locks.acquire('a', { ifAvailable: true }));
    await settle();

    await freeze(millis);
    await time.pass(500);
    Object.assign(members.on, { 'lock.acquire': grant, ping: () => ({}) });
    [...members.requests].forEach(request => members.answer(request));
    await time.pass(5_000);

    assert.deepEqual([outcome.value?.held(), members.sockets.length], [true, 1]);
  });
}

test('a machine that has slept leaves a dead socket soon, and its acquire is served', async () => {
  members.on.ping = silent;
  const outcome = watched(client.locks.acquire('a', { ifAvailable: true }));
  await settle();

  time.sleep(6_000);
  await time.pass(1_600);

  assert.deepEqual([outcome.value?.held(), members.sockets.length], [true, 2]);
});

test('a freeze during a failover is no outage', async () => {
  members.socket.end(1006);
  const outcome = watched(client.locks.acquire('a', { ifAvailable: true }));
  members.delays = { a: 200, b: 200 };
  await settle();

  await freeze(5_000);
  await time.pass(200);

  assert.equal(outcome.value?.held(), true);
});

test('a page with one timer a second leaves a stuck member, and its acquire is served', async () => {
  const outcome = watched(client.locks.acquire('a', { ifAvailable: true }));

  await throttle(1_000, 8);

  assert.equal(outcome.value?.held(), true);
});

for (const [interval, rounds] of [[1_000, 13], [60_000, 4]]) {
  test(`a page with a timer every ${interval} ms keeps a member that responds`, async () => {
    await throttle(interval, rounds);

    assert.equal(members.sockets.length, 1);
  });

  test(`a page with a timer every ${interval} ms still gives up`, async () => {
    Object.assign(members.on, { 'lock.acquire': silent, ping: silent });
    const outcome = watched(client.locks.acquire('a', { ifAvailable: true }));

    await throttle(interval, rounds);

    assert.deepEqual([outcome.failure?.code, members.sockets.length > 1], ['unavailable', true]);
  });
}
