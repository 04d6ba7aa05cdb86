/** Tests that the client stays with a slow member, and leaves one that is cut off or stuck. */

import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { Addresses } from '../../main/js/addresses.js';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

let members;
let client;

const healthy = () => ({ contact: 0 });
const silent = () => undefined;
const refusing = () => {
  throw { code: 'unavailable', details: { noQuorum: true } };
};

/** Connects to a member that answers these operations so. Later members work. */
async function connectTo(answers, features = []) {
  members = new Members();
  members.ttl = 10_000;
  members.welcome = { ...members.welcome, features };
  for (const [op, answer] of Object.entries(answers)) {
    const usual = members.on[op] ?? healthy;
    members.on[op] = (args, socket) => (socket === members.sockets[0] ? answer : usual)(args);
  }
  client = connect(['http://a:8080', 'http://b:8080'], { WebSocket: members.WebSocket });
  await settle();
}

async function pollFor(millis) {
  for (let passed = 0; passed < millis; passed += 500) {
    watched(client.call('lock.get', { lock: 'a' }));
    await time.pass(500);
  }
}

/** Lets time pass, and checks that the client dials the next member within this span of it. */
async function movesBetween(earliest, latest) {
  await time.pass(earliest);
  assert.equal(members.sockets.length, 1);
  await time.pass(latest - earliest);
  assert.equal(members.sockets.length, 2);
}

const gapsOf = op => members.asked(op).slice(1).map(({ at }, index) => at - members.asked(op)[index].at);

afterEach(async () => {
  const closed = client.close();
  await time.pass(15_000);
  await closed;
});

test('an idle client pings after 1.2 s of silence, and leaves after 3 s', async () => {
  await connectTo({ ping: silent });
  const heardAt = time.millis;

  await movesBetween(3_000, 3_200);

  assert.deepEqual(members.asked('ping').map(({ at }) => at - heardAt), [1_300]);
});

test('a member that takes 1.5 s for everything is not silent', async () => {
  await connectTo({}, []);
  const answer = members.answer.bind(members);
  members.answer = request => setTimeout(() => answer(request), 1_500);

  await time.pass(20_000);

  assert.equal(members.sockets.length, 1);
});

for (const phase of [0, 1, 99, 250, 499]) {
  test(`a stuck member is left soon after 4 s, for a call ${phase} ms after a tick`, async () => {
    await connectTo({ 'lock.acquire': silent, 'cluster.health': silent });
    await time.pass(phase);
    const outcome = watched(client.locks.acquire('a', { ifAvailable: true }));

    await movesBetween(4_000, 4_200);

    assert.equal(outcome.value.held(), true);
  });
}

test('a client that only changes counters leaves a stuck member shortly before it gives a change up', async () => {
  await connectTo({ 'counter.add': silent, 'cluster.health': silent });
  watched(client.call('counter.add', { counter: 'c', delta: 1 }));

  await movesBetween(9_000, 9_300);
});

/** Sends a change of a counter and a message to a member that stalls, until the client has left it. */
async function leaveWithChangesInFlight() {
  await connectTo({ 'counter.add': silent, 'entity.request': silent, 'cluster.health': silent, ping: silent });
  const add = watched(client.call('counter.add', { counter: 'c', delta: 1 }));
  const message = watched(client.request('e', 'k', 1));
  await movesBetween(3_000, 3_300);
  return { add, message };
}

test('a change and a message get their responses from the member that the client has left', async () => {
  const { add, message } = await leaveWithChangesInFlight();
  const [old] = members.sockets;
  await time.pass(2_000);

  old.say({ id: members.asked('counter.add')[0].id, ok: true, result: { value: 1 } });
  old.say({ id: members.asked('entity.request')[0].id, ok: true, result: { reply: 2 } });
  await time.pass(5_000);

  assert.deepEqual([add.value, message.value], [{ value: 1 }, 2]);
  assert.deepEqual([members.asked('counter.add').length, members.asked('entity.request').length], [1, 1]);
  assert.equal(old.readyState, 3);
});

test('a member that the client has left has 6 s to respond, and holds up no later change of the counter', async () => {
  const { add, message } = await leaveWithChangesInFlight();
  watched(client.call('counter.add', { counter: 'c', delta: 2 }));
  await time.pass(5_500);
  assert.deepEqual([add, message], [{}, {}]);
  assert.deepEqual(members.asked('counter.add').map(({ args }) => args.delta), [1, 2]);

  await time.pass(500);

  assert.deepEqual([add.failure.code, message.failure.code], ['internal', 'internal']);
  assert.equal(members.sockets[0].readyState, 3);
});

test('a member is probed twice a second while a response is late', async () => {
  await connectTo({ 'lock.get': silent, 'cluster.health': healthy });
  const calledAt = time.millis;
  watched(client.locks.get('a'));

  await time.pass(3_000);

  assert.equal(members.asked('cluster.health')[0].at - calledAt, 1_100);
  assert.deepEqual(gapsOf('cluster.health'), [500, 500, 500]);
});

test('a late renewal without a timeout leaves a member at its first report of no quorum', async () => {
  await connectTo({ 'lock.renew': silent, 'cluster.health': refusing });
  const lease = await client.locks.acquire('a');
  watched(lease.renew());

  await movesBetween(1_000, 1_300);
});

test('a late renewal leaves a paused member 0.6 s after a ping', async () => {
  await connectTo({ 'lock.renew': silent, 'cluster.health': silent, ping: silent });
  const lease = await client.locks.acquire('a');
  watched(lease.renew());

  await movesBetween(1_800, 2_100);
});

for (const answer of [silent, refusing]) {
  test(`a ${answer.name} member with a quorum is kept, but not for ever`, async () => {
    await connectTo({ 'lock.get': answer, 'cluster.health': healthy });

    await pollFor(6_000);
    assert.equal(members.sockets.length, 1);
    await pollFor(3_000);
    assert.equal(members.sockets.length, 2);
  });

  test(`a member whose health check is ${answer.name} is left`, async () => {
    await connectTo({ 'lock.get': silent, 'cluster.health': answer });

    await pollFor(5_000);
    assert.equal(members.sockets.length, 2);
  });
}

for (const health of [healthy, silent, refusing]) {
  test(`a lease of 10 s outlives a member that renews nothing, and whose health check is ${health.name}`, async () => {
    await connectTo({ 'lock.renew': silent, 'cluster.health': health });
    const lease = await client.locks.acquire('a', { ttl: 10_000 });

    await time.pass(12_000);

    assert.equal(members.asked('lock.renew')[0].args.timeout, 6_666);
    assert.equal(lease.signal.aborted, false);
  });
}

test('a late renewal leaves a paused member before that wakes', async () => {
  await connectTo({ 'lock.renew': silent, 'cluster.health': silent });
  await client.locks.acquire('a', { ttl: 10_000 });
  await time.pass(3_300);

  members.on.ping = silent;
  await time.pass(2_200);

  assert.equal(members.sockets.length, 2);
});

test('the renewal of a short lease has the shortest timeout, and fails over at three quarters of it', async () => {
  await connectTo({ 'lock.renew': silent, 'cluster.health': healthy });
  await client.locks.acquire('a', { ttl: 2_700 });
  await time.pass(900 + 1_350 + 200);

  assert.equal(members.asked('lock.renew')[0].args.timeout, 1_800);
  assert.equal(members.sockets.length, 2);
});

test('a late renewal is no reason to send a burst again', async () => {
  await connectTo({ 'lock.renew': silent, 'cluster.health': healthy });
  await client.locks.acquire('a', { ttl: 10_000 });
  members.on['lock.acquire'] = silent;

  for (let i = 0; i < 300; i++) {
    watched(client.call('lock.acquire', { lock: `b${i}`, wait: 60_000 }));
  }
  await time.pass(9_500);

  assert.equal(members.sockets.length, 1);
});

test('a late renewal of many leases is a burst too', async () => {
  await connectTo({ 'lock.renewAll': silent, 'cluster.health': healthy }, ['lock.renewAll']);
  await Promise.all(Array.from({ length: 300 }, (_, i) => client.locks.acquire(`a${i}`, { ttl: 10_000 })));

  await time.pass(9_500);

  assert.notEqual(members.asked('lock.renewAll').length, 0);
  assert.equal(members.sockets.length, 1);
});

test('the clients of a member that leaves scatter over the others', () => {
  const moves = Array.from({ length: 500 }, () => {
    const addresses = new Addresses(['ws://a', 'ws://b', 'ws://c'], true);
    const from = new URL(addresses.current).host;
    addresses.moveOn(true, false);
    return from + new URL(addresses.current).host;
  });

  assert.deepEqual(new Set(moves), new Set(['ab', 'ac', 'ba', 'bc', 'ca', 'cb']));
});
