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

test('dials overlap only in the first round', async () => {
  members.delays = { a: Infinity, b: Infinity };
  connectTo('a', 'b');
  await time.pass(8_000);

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
