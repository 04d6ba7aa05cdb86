/** Tests how a client finds a member while hosts are silent, slow or replaced. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, mock, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, time, watched } from './member.js';

let members;
let client;

beforeEach(() => {
  members = new Members();
  mock.method(Math, 'random', () => 0); // The first address comes first.
});

afterEach(async () => {
  const closed = client.close();
  await time.pass(15_000);
  await closed;
  mock.restoreAll();
  assert.deepEqual(openHosts(), []);
});

function connectTo(...hosts) {
  client = connect(hosts.map(host => `http://${host}:8080`), { WebSocket: members.WebSocket });
}

function openHosts() {
  return members.sockets.filter(socket => socket.readyState !== 3).map(socket => new URL(socket.url).hostname);
}

test('a silent address costs the first call a quarter of a second', async () => {
  members.delays = { a: Infinity };
  connectTo('a', 'b', 'c');
  const acquired = watched(client.locks.acquire('x'));
  await time.pass(260);

  assert.equal(acquired.value?.lock, 'x');
  assert.deepEqual(openHosts(), ['b']);
});

test('a slow dial that answers first wins, and alone gets the call', async () => {
  members.delays = { a: 1_000, b: 1_000, c: 1_000 };
  connectTo('a', 'b', 'c');
  watched(client.locks.acquire('x'));
  await time.pass(6_000);

  assert.equal(members.sockets.length, 3);
  assert.deepEqual(openHosts(), ['a']);
  assert.deepEqual(members.asked('lock.acquire').map(request => request.socket), [members.sockets[0]]);
});

test('a silent address is given up after 3 s, and dials overlap only in the first round', async () => {
  members.delays = { a: Infinity, b: Infinity };
  connectTo('a', 'b');
  await time.pass(2_900);
  assert.deepEqual(openHosts(), ['a', 'b']);
  await time.pass(700);

  assert.equal(members.sockets.length, 3);
  assert.deepEqual(openHosts(), ['a']);
});

test('a member that has joined after the welcome is found', async () => {
  connectTo('a');
  await time.pass(2_000);
  members.socket.say({ event: 'members', data: { members: ['http://d:8080'] } });
  members.socket.end(1001);
  await time.pass(10);

  assert.deepEqual(openHosts(), ['d']);
});

test('dials do not overlap after the client has abandoned a member', async () => {
  members.delays = { b: 1_000 };
  members.on.ping = (args, socket) => (socket === members.sockets[0] ? undefined : {});
  connectTo('a', 'b', 'c');
  await time.pass(10_000);

  assert.deepEqual(openHosts(), ['b']);
});

/** Plays Firefox, and a proxy that answers `/health/live` with a status, or with nothing that the page may read. */
function inFirefox(status) {
  mock.getter(navigator, 'userAgent', () => 'Mozilla/5.0 (X11; Linux x86_64; rv:153.0) Gecko/20100101 Firefox/153.0');
  members.accepts = false;
  return mock.method(globalThis, 'fetch', async (url, { signal }) => ({ status: await status(url, signal) }));
}

test('in Firefox, an address that keeps failing is dialed again once it is live', async () => {
  const fetched = inFirefox(() => (members.accepts ? 200 : 503));
  connectTo('a');
  await time.pass(60_000);
  assert.equal(members.sockets.length, 3);
  assert.equal(fetched.mock.calls[0].arguments[0], 'http://a:8080/health/live');

  members.accepts = true;
  await time.pass(5_000);
  assert.equal(client.state, 'connected');
});

test('in Firefox, an address whose health the page may not read is still dialed', async () => {
  inFirefox(() => Promise.reject(new TypeError('NetworkError')));
  connectTo('a');
  await time.pass(10_000);
  members.accepts = true;
  await time.pass(65_000);

  assert.equal(client.state, 'connected');
});

test('in Firefox, a silent health check holds up no other address, however many acquires arrive', async () => {
  inFirefox((url, signal) => (url.includes('//a:')
    ? new Promise((_, reject) => signal.addEventListener('abort', reject))
    : members.accepts ? 200 : 503));
  connectTo('a', 'b');
  await time.pass(10_000);
  members.accepts = true;
  for (let i = 0; i < 10; i++) {
    watched(client.locks.acquire('x', { wait: 0 }));
    await time.pass(1_000);
  }

  assert.deepEqual(openHosts(), ['b']);
});
