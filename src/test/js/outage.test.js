/** Tests that callers are told in time while no member can be reached. */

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
  client = connect(['http://a:8080', 'http://b:8080'], { WebSocket: members.WebSocket });
  await settle();
});

afterEach(async () => {
  const closed = client.close();
  await time.pass(15_000);
  await closed;
});

async function cutOff() {
  await settle();
  members.accepts = false;
  members.socket.end(1006);
  await settle();
}

async function failsAfter(millis, outcome) {
  await time.pass(millis - 100);
  assert.deepEqual(outcome, {});
  await time.pass(200);
  assert.equal(outcome.failure?.code, 'unavailable');
}

for (const wait of [0, 200, 5_000]) {
  test(`a wait of ${wait} ms ends 2 s later, and is not sent afterwards`, async () => {
    await cutOff();
    await failsAfter(wait + 2_000, watched(client.locks.acquire('a', { wait })));
    await time.pass(500);
    members.accepts = true;
    await time.pass(6_000);

    assert.equal(client.state, 'connected');
    assert.deepEqual(members.asked('lock.acquire'), []);
  });
}

test('a set ends 2 s after the loss of the connection, and is given back later', async () => {
  members.on['lock.acquire'] = args => (args.lock === 'a' ? grant(args) : undefined);
  const outcome = watched(client.locks.requestAll(['a', 'b'], { wait: 200 }, assert.fail));
  await time.pass(1_000);
  await cutOff();
  await failsAfter(2_000, outcome);
  members.accepts = true;
  await time.pass(6_000);

  assert.deepEqual(members.asked('lock.release').map(({ args }) => args.lock), ['a']);
  assert.deepEqual(members.asked('lock.cancel').map(({ args }) => args.lock), ['b']);
});

test('a wait without end lasts through an outage', async () => {
  await cutOff();
  const outcome = watched(client.locks.acquire('a'));
  await time.pass(60_000);
  members.accepts = true;
  await time.pass(6_000);

  assert.equal(outcome.value?.held(), true);
});

test('a try does not notice one silent member', async () => {
  const silent = members.socket;
  silent.send = () => {};
  const outcome = watched(client.locks.acquire('a', { ifAvailable: true }));
  await time.pass(6_000);

  assert.equal(outcome.value?.held(), true);
});

test('a try right after a long outage finds the cluster at once', async () => {
  await cutOff();
  await time.pass(60_000);
  members.accepts = true;
  const outcome = watched(client.locks.acquire('a', { ifAvailable: true }));
  await time.pass(10);

  assert.equal(outcome.value?.held(), true);
});
