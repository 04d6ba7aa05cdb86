/** What a client makes of refused credentials, and of the addresses and options that it is given. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { inspect } from 'node:util';
import { connect } from '../../main/js/client.js';
import { Members, time, watched } from './member.js';

let members;
let client;
let refusing;

beforeEach(() => {
  refusing = [];
  members = new Members();
  members.authenticated = false;
  members.on.auth = ({ token }, socket) => {
    if (token !== 'secret' || refusing.includes(new URL(socket.url).hostname)) {
      queueMicrotask(() => socket.end(4401));
      throw 'unauthenticated';
    }
    queueMicrotask(() => socket.say({ event: 'welcome', data: members.welcome }));
    return { subject: 'me', scopes: [] };
  };
});

afterEach(() => Promise.all([client.close(), time.pass(15_000)]));

function start(options) {
  client = connect('http://shop_a:8080, http://b:8080', { WebSocket: members.WebSocket, credential: 'secret\n', ...options });
  return time.pass(10);
}

for (const credential of ['secret', () => 'secret']) {
  test(`one member that refuses a ${typeof credential} costs no lease`, async () => {
    await start({ credential });
    const lease = await client.locks.acquire('a');
    refusing = [client.url.includes('shop_a') ? 'b' : 'shop_a'];
    members.socket.end(1001);
    await time.pass(90_000);

    assert.equal(members.asked('auth').length, 3);
    assert.equal(client.state, 'connected');
    assert.ok(lease.held());
  });
}

test('a client that all members refuse says so, backs off, and ends after a minute', async () => {
  await start();
  const states = [];
  client.onState(({ state, error }) => states.push(`${state}: ${error.code}`));
  refusing = ['shop_a', 'b'];
  members.socket.end(4401);
  await time.pass(59_000);
  assert.deepEqual(states, ['unauthenticated: unauthenticated']);
  assert.ok(members.asked('auth').length < 35);

  await time.pass(15_000);
  assert.equal(states.at(-1), 'closed: unauthenticated');
});

test('calls that fail while members refuse the credential say so', async () => {
  await start();
  refusing = ['shop_a', 'b'];
  members.socket.end(4401);
  const outcomes = [watched(client.locks.acquire('a', { wait: 100 })), watched(client.locks.get('a'))];
  await time.pass(11_000);

  for (const { failure } of outcomes) {
    assert.equal(failure.code, 'unavailable');
    assert.match(failure.message, /^a member has refused the credential: /);
  }
});

test('an outage does not count toward that minute', async () => {
  await start();
  refusing = ['shop_a', 'b'];
  members.accepts = false;
  members.socket.end(4401);
  await time.pass(120_000);
  members.accepts = true;
  await time.pass(50_000);
  refusing = [];
  await time.pass(6_000);

  assert.equal(client.state, 'connected');
});

test('a wrong credential fails the calls that await the first connection at once', async () => {
  const started = start({ credential: 'wrong' });
  const lease = watched(client.locks.acquire('a'));
  await started;
  await time.pass(200);

  assert.equal(lease.failure.code, 'unauthenticated');
});

test('an option that would be ignored is refused', async () => {
  const { WebSocket } = members;
  await start();

  assert.throws(() => connect('http://a:8080', { WebSocket, token: 'secret' }).close(), { name: 'TypeError', message: /^token: unknown option/ });
  await assert.rejects(client.request('e', 'k', 1, { timeout: 5 }), /timeout: unknown option/);
  await assert.rejects(client.call('counter.get', { counter: 'c' }, { bigInt: true }), /bigInt: unknown option/);
  await assert.rejects(client.locks.semaphore('s', 2).acquire({ limit: 3 }), /limit: unknown option/);
  await assert.rejects(client.locks.semaphore('s', 2).acquire({ mode: 'shared' }), /mode: unknown option/);
  assert.throws(() => connect([], { WebSocket }), /urls: none/);
  assert.throws(() => connect('10.0.0.1:8080', { WebSocket }), /url: 10.0.0.1:8080 .expected/);
});

test('no copy of a client, a lease or an error has the credential', async () => {
  await start();
  const lease = await client.locks.acquire('a');
  refusing = ['shop_a', 'b'];
  members.socket.end(4401);
  const refused = watched(client.locks.get('a'));
  await time.pass(11_000);

  const copies = [client, client.locks, client.election('e'), lease, refused.failure]
    .flatMap(value => [inspect(value, { showHidden: true, getters: true, depth: null }), JSON.stringify(value)]);
  assert.doesNotMatch(copies.join(), /secret/);
  assert.throws(() => connect([], 'secret'), { message: 'options: a string (expected: an object)' });
});

for (const [given, credential, listed, isDialed] of [
  ['http://127.0.0.1', 'secret', 'http://10.0.0.2', false],
  ['http://localhost', () => 'secret', 'http://b', false],
  ['http://[::1]', 'secret', 'https://b', true],
  ['http://127.0.0.1', 'secret', 'http://127.0.0.2', true],
  ['http://127.0.0.1', undefined, 'http://b', true],
  ['http://a', 'secret', 'http://b', true],
  ['http://a', 'secret', 'http://127.0.0.1', false],
]) {
  test(`a client of ${given} with ${credential ? 'a' : 'no'} credential ${isDialed ? 'dials' : 'skips'} the listed ${listed}`, async () => {
    members.authenticated = !credential;
    members.welcome = { ...members.welcome, members: [listed] };
    client = connect(given, { WebSocket: members.WebSocket, credential });
    await time.pass(2_000);
    members.socket.end(1001);
    await time.pass(200);

    assert.equal(new URL(client.url).host, new URL(isDialed ? listed : given).host);
  });
}
