/** Tests that an acquire fails within 5 s after its wait while no lock request is served, and only then. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

let members;
let client;
let grant;

const silent = () => undefined;
const refusing = code => () => {
  throw code;
};
const WAYS = {
  acquire: wait => client.locks.acquire('a', { wait }),
  requestAll: wait => client.locks.requestAll(['a', 'b'], { wait }, assert.fail),
  call: wait => client.call('lock.acquire', { lock: 'a', wait }),
};

/** The members respond to pings and probes, but to no acquire or cancel. */
beforeEach(async () => {
  members = new Members();
  grant = members.on['lock.acquire'];
  Object.assign(members.on, { 'lock.acquire': silent, 'lock.cancel': silent, 'cluster.health': () => ({}) });
  await connected();
});

afterEach(() => Promise.all([client.close(), time.pass(15_000)]));

function connected() {
  client = connect(['http://a:8080', 'http://b:8080'], { WebSocket: members.WebSocket });
  return settle();
}

async function failsAfter(millis, outcome) {
  await time.pass(millis - 1);
  assert.deepEqual(outcome, {});
  await time.pass(101);
  assert.equal(outcome.failure?.code, 'unavailable');
}

const asked = (op, field = 'lock') => members.asked(op).map(({ args }) => args[field]);

for (const [way, acquire] of Object.entries(WAYS)) {
  for (const wait of [0, 1_000]) {
    test(`${way} with a wait of ${wait} ms ends 4.8 s later, although the client changes members`, async () => {
      members.on['cluster.health'] = refusing({ code: 'unavailable', details: { noQuorum: true } });

      await failsAfter(wait + 4_800, watched(acquire(wait)));

      assert.ok(members.sockets.length > 1);
    });
  }

  test(`${way} is cancelled in the background, and its late grant is released with its token`, async () => {
    await failsAfter(4_800, watched(acquire(0)));
    const [request] = members.asked('lock.acquire');
    assert.deepEqual(asked('lock.cancel', 'leaseId'), [request.args.leaseId]);

    members.on['lock.acquire'] = grant;
    members.answer(request);
    await settle();

    assert.deepEqual(members.asked('lock.release').map(({ args }) => args),
      [{ lock: 'a', leaseId: request.args.leaseId, token: members.token }]);
  });

  test(`${way} that was given up still leaves a slow member after 8 s, and only its cancel moves`, async () => {
    await failsAfter(4_800, watched(acquire(0)));
    await time.pass(3_300);

    assert.deepEqual(members.requests.filter(({ socket }) => socket !== members.sockets[0]).map(({ op }) => op), ['lock.cancel']);
  });
}

test('a late grant under the id of the caller is not released, because the caller may have asked again', async () => {
  await failsAfter(4_800, watched(client.call('lock.acquire', { lock: 'a', leaseId: 'mine' })));

  members.on['lock.acquire'] = grant;
  members.answer(members.asked('lock.acquire')[0]);
  await settle();

  assert.deepEqual([asked('lock.cancel'), asked('lock.release')], [[], []]);
});

test('the caller of a refused acquire waits for its cancel only until the deadline', async () => {
  const outcome = watched(WAYS.acquire(0));
  await time.pass(4_000);
  members.on['lock.acquire'] = refusing('unavailable');
  members.answer(members.asked('lock.acquire')[0]);

  await failsAfter(800, outcome);
});

test('a set ends in time, although nobody confirms the release of its first lock', async () => {
  members.on['lock.acquire'] = args => (args.lock === 'a' ? grant(args) : undefined);
  members.on['lock.release'] = silent;

  await failsAfter(5_800, watched(WAYS.requestAll(1_000)));

  assert.deepEqual(asked('lock.release'), ['a']);
});

test('the last try of a set gets no time of its own', async () => {
  members.on['lock.acquire'] = refusing('unavailable');
  const outcome = watched(WAYS.requestAll(1_000));
  await settle();
  members.on['lock.acquire'] = silent;
  await time.pass(1_000);
  members.socket.say({ id: members.asked('lock.acquire').at(-1).id, ok: false, error: { code: 'timeout' } });

  await failsAfter(4_800, outcome);

  assert.equal(asked('lock.acquire', 'wait').at(-1), 0);
});

test('a grant that cannot be confirmed ends in time', async () => {
  const outcome = watched(client.locks.acquire('a', { wait: 20_000 }));
  await time.pass(20_000);
  Object.assign(members.on, { 'lock.acquire': grant, 'lock.renew': refusing('unavailable') });
  members.answer(members.asked('lock.acquire')[0]);

  await failsAfter(4_800, outcome);
});

for (const [what, op, answer, isServed] of [
  ['a grant', 'lock.acquire', args => grant(args), true],
  ['held', 'lock.acquire', refusing('held'), true],
  ['timeout', 'lock.acquire', refusing('timeout'), true],
  ['a release', 'lock.release', () => ({}), true],
  ['a cancel', 'lock.cancel', () => ({}), true],
  ['lost', 'lock.renew', refusing('lost'), true],
  ['a renewal', 'lock.renewAll', () => ({}), true],
  ['too_many', 'lock.acquire', refusing('too_many'), false],
  ['a read', 'lock.get', () => ({}), false],
]) {
  test(`${what} ${isServed ? 'gives' : 'does not give'} another acquire more time`, async () => {
    const outcome = watched(WAYS.acquire(0));
    await time.pass(2_000);
    members.on[op] = args => (args.lock === 'a' ? undefined : answer(args));
    watched(client.call(op, { lock: 'b' }));

    await failsAfter(isServed ? 4_800 : 2_800, outcome);
  });
}

test('a call ends 10 s after its wait while others are served', async () => {
  const outcome = watched(WAYS.call(0));
  for (let round = 0; round < 3; round++) {
    await time.pass(3_000);
    await client.call('lock.release', { lock: 'b', leaseId: 'other' });
  }

  await failsAfter(1_000, outcome);
});

test('the time for the first connection does not count', async () => {
  await client.close();
  members.delays = { a: 3_000, b: 3_000 };
  await connected();

  await failsAfter(3_000 + 4_800, watched(WAYS.acquire(0)));
});

for (const [way, acquire] of Object.entries(WAYS)) {
  test(`${way} with a negative wait counts from the call`, async () => {
    await time.pass(10_000);

    await failsAfter(4_800, watched(acquire(-60_000)));
  });
}

test('a call may give its wait as text', async () => {
  await failsAfter(1_000 + 4_800, watched(WAYS.call('1000')));
});
