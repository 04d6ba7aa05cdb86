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

test('a member that leaves still replies, and what it has refused follows in the order of each key', async t => {
  const members = new Members();
  const client = await connected(t, members);
  await client.locks.acquire('a');
  const replies = ['a1', 'a2', 'b1', 'c1'].map(message => watched(client.request('e', message[0], message)));
  const old = members.socket;
  const ids = members.asked('entity.request').map(({ id }) => id);
  const resent = () => members.asked('entity.request').slice(4).map(({ args }) => args.message);

  old.say({ event: 'leaving', data: { begun: [String(ids[0]), String(ids[3])] } });
  watched(client.request('e', 'a', 'a3'));
  await time.pass(200);
  assert.deepEqual(resent(), ['b1']);
  assert.equal(members.asked('lock.renew').at(-1).socket, members.sockets[1]);

  old.say({ id: ids[0], ok: true, result: { reply: 1 } });
  old.end(1001);
  await time.pass(200);
  assert.deepEqual(resent(), ['b1', 'a2', 'a3']);
  assert.equal(replies[0].value, 1);
  assert.equal(replies[3].failure.code, 'internal');
});

test('a change of a counter is sent again only if a leaving member has not begun it', async t => {
  const members = new Members();
  const client = await connected(t, members);
  const [begun, refused] = [1, 2].map(delta => watched(client.call('counter.add', { counter: 'c', delta })));
  const old = members.socket;
  const [{ id }] = members.asked('counter.add');

  old.say({ event: 'leaving', data: { begun: [String(id)] } });
  old.say({ id, ok: true, result: { value: 1 } });
  await time.pass(200);
  members.socket.end(1006);
  await time.pass(5_000);

  assert.deepEqual(begun.value, { value: 1 });
  assert.equal(refused.failure.code, 'internal');
  assert.deepEqual(members.asked('counter.add').map(({ args }) => args.delta), [1, 2, 2]);
});

test('a type without a host costs no connection', async t => {
  const members = new Members();
  members.welcome = { ...members.welcome, members: ['http://b:8080'] };
  members.on['entity.request'] = () => {
    throw { code: 'unavailable', details: { delivered: false } };
  };
  const client = await connected(t, members);
  for (let i = 0; i < 5; i++) {
    await assert.rejects(client.request('e', 'k', 1), { code: 'unavailable' });
    await time.pass(500);
  }

  assert.equal(members.sockets.length, 1);
});

test('bytes are sent as base64', async t => {
  const members = new Members();
  const client = await connected(t, members);
  const bytes = new Uint8Array([0, 251, 255]).subarray(1);
  watched(client.request('e', 'k', [bytes, Buffer.from(bytes), bytes.slice().buffer]));

  assert.deepEqual(members.asked('entity.request')[0].args.message, ['+/8=', '+/8=', '+/8=']);
});
