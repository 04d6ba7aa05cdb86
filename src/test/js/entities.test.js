import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

async function connected(t, members) {
  const client = connect('http://a:8080', { WebSocket: members.WebSocket });
  t.after(() => Promise.all([client.close(), time.pass(3_500)]));
  await settle();
  return client;
}

test('a request resolves with the reply, however long it waits', async t => {
  const members = new Members();
  const client = await connected(t, members);
  const reply = watched(client.request('accounts', 'alice', { type: 'Deposit', amount: 10 }));

  await time.pass(29_000);
  const [{ id, args }] = members.asked('entity.request');
  members.socket.say({ id, ok: true, result: { reply: 110 } });
  await settle();

  assert.equal(reply.value, 110);
  assert.deepEqual(args.message, { type: 'Deposit', amount: 10 });
});

test('a message whose socket ends is not sent again, and its outcome is unknown', async t => {
  const members = new Members();
  const client = await connected(t, members);
  const reply = watched(client.request('accounts', 'alice', 1));
  await settle();

  members.socket.end(1006);
  await time.pass(5_000);

  assert.equal(reply.failure.code, 'internal');
  assert.equal(members.asked('entity.request').length, 1);
});

test('a message that never had a socket was not delivered', async t => {
  const members = new Members();
  members.accepts = false;
  const client = await connected(t, members);
  const reply = watched(client.request('accounts', 'alice', 1, { wait: 1_000 }));

  await time.pass(4_000);

  assert.deepEqual([reply.failure.code, reply.failure.details], ['unavailable', { delivered: false }]);
});

test('a message is not sent once its wait is over', async t => {
  const members = new Members();
  members.accepts = false;
  const client = await connected(t, members);
  const reply = watched(client.request('accounts', 'alice', 1, { wait: 10 }));

  await time.pass(20);
  members.accepts = true;
  await time.pass(6_000);

  assert.equal(reply.failure.code, 'unavailable');
  assert.deepEqual(members.asked('entity.request'), []);
});

test('a message that is nested too deeply fails at once', async t => {
  const members = new Members();
  const client = await connected(t, members);

  await assert.rejects(client.request('accounts', 'alice', JSON.parse('['.repeat(65) + ']'.repeat(65))),
    { code: 'bad_request', message: /^message: nested too deeply/ });
});
