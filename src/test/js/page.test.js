/** What becomes of leases and waits when the socket, the page or the client ends. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, page, settle, time, watched } from './member.js';

let members;
let client;

beforeEach(() => {
  members = new Members();
});

afterEach(() => Promise.all([client.close(), time.pass(15_000)]));

async function connected(options = {}) {
  client = connect('http://a:8080', { WebSocket: members.WebSocket, ...options });
  await settle();
}

/** Connects in a page. Returns a function that leaves the page. */
async function opened(context, options) {
  const fire = page(context);
  context.mock.method(globalThis, 'fetch', () => Promise.reject(new TypeError('offline')));
  await connected(options);
  return () => fire('pagehide');
}

const asked = (op, field = 'lock') => members.asked(op).map(({ args }) => args[field]);
const numbered = (prefix, length) => Array.from({ length }, (_, number) => `${prefix}${number}`);

/** Starts partitions of which this client is the only participant. */
async function partitions(handler) {
  members.on['lock.get'] = ({ lock }) => ({ holders: [{ token: 101 + asked('lock.acquire').lastIndexOf(lock) }] });
  members.on['lock.names'] = () => ({ names: [] });
  const group = client.locks.partitions('p', 2, handler);
  await time.pass(100);
  assert.equal(group.running().size, 2);
}

test('no kind of lease asks to end with its socket', async () => {
  await connected();
  await client.locks.acquire('a');
  await client.locks.request('b', () => {});
  await client.locks.requestAll(['c', 'd'], () => {});
  await client.locks.semaphore('e', 2).acquire();
  await client.election('f').campaign(() => {});
  await partitions({ start() {}, stop() {} });

  assert.deepEqual(asked('lock.acquire', 'onClose'), Array(9).fill(undefined));
});

test('onClose of the client is the default of its calls, except those with a hold', async () => {
  await connected({ onClose: 'release' });
  for (const options of [{}, { onClose: null }, { onClose: 'keep' }, { atLeast: 1 }]) {
    await client.locks.acquire('a', options);
  }

  assert.deepEqual(asked('lock.acquire', 'onClose'), ['release', 'release', 'keep', 'keep']);
  await assert.rejects(connected({ onClose: 'free' }), new TypeError('onClose: free (expected: keep or release)'));
});

test('a lease outlasts the socket that a proxy closes', async () => {
  await connected();
  const lease = await client.locks.acquire('a');
  members.socket.end(1001);
  await time.pass(60_000);

  assert.deepEqual([members.sockets.length, lease.held(), asked('lock.release')], [2, true, []]);
});

test('a page that is left releases all leases but those with keep or a hold', async context => {
  const leave = await opened(context);
  const kinds = { plain: {}, release: { onClose: 'release' }, keep: { onClose: 'keep' }, hold: { atLeast: 1 } };
  const leases = await Promise.all(Object.entries(kinds).map(([name, options]) => client.locks.acquire(name, options)));
  leave();

  assert.deepEqual(asked('lock.release'), ['plain', 'release']);
  assert.deepEqual(leases.map(({ signal }) => signal.aborted), [true, true, false, false]);
});

test('keep as the default of the client outlasts the page', async context => {
  const leave = await opened(context, { onClose: 'keep' });
  const lease = await client.locks.acquire('a');
  leave();

  assert.deepEqual([lease.held(), asked('lock.release')], [true, []]);
});

test('all signals abort before the first release, and 500 releases need no response', async context => {
  const leave = await opened(context);
  const leases = await Promise.all(numbered('a', 500).map(name => client.locks.acquire(name)));
  const releasesAtAbort = [];
  leases.forEach(({ signal }) => signal.addEventListener('abort', () => releasesAtAbort.push(asked('lock.release').length)));
  leave();

  assert.deepEqual(releasesAtAbort, Array(500).fill(0));
  assert.deepEqual(asked('lock.release'), numbered('a', 500));
});

test('behind a full window, a release follows the earlier request for its lease, and no acquire is sent', async context => {
  const leave = await opened(context);
  const leases = await Promise.all(numbered('a', 500).map(name => client.locks.acquire(name)));
  members.on = {};
  numbered('wait', 300).forEach(name => watched(client.locks.acquire(name)));
  watched(client.call('lock.check', { lock: 'a499', leaseId: leases[499].leaseId }));
  members.requests = [];
  leave();

  assert.deepEqual(members.requests.filter(({ args }) => args.lock === 'a499').map(({ op }) => op), ['lock.check', 'lock.release']);
  assert.deepEqual(asked('lock.cancel'), numbered('wait', 300));
  assert.deepEqual(asked('lock.acquire'), []);
});

test('a wait is cancelled with its page, and goes on under a new id when the page is back', async context => {
  const leave = await opened(context);
  const grant = members.on['lock.acquire'];
  members.on['lock.acquire'] = () => undefined;
  const outcome = watched(client.locks.acquire('a'));
  const [first] = members.asked('lock.acquire');
  leave();
  assert.deepEqual(asked('lock.cancel', 'leaseId'), [first.args.leaseId]);

  members.on['lock.acquire'] = grant;
  members.answer(first); // This grant has crossed the cancel.
  await settle();
  assert.deepEqual([outcome, asked('lock.acquire')], [{}, ['a']]);

  await time.pass(1_000);
  assert.equal(outcome.value.held(), true);
  assert.notEqual(outcome.value.leaseId, first.args.leaseId);
});

test('holders that ask again after their loss get nothing until the page is back', async context => {
  const leave = await opened(context);
  const story = [];
  await partitions({ start: () => story.push('start'), stop: () => story.push('stop') });
  const lease = await client.locks.acquire('a');
  let again;
  lease.signal.addEventListener('abort', () => (again = watched(client.locks.acquire('a'))));
  leave();
  await time.pass(900);
  assert.deepEqual(asked('lock.release').sort(), asked('lock.acquire').sort());

  await time.pass(1_000);
  assert.equal(again.value.held(), true);
  assert.deepEqual(story, ['start', 'start', 'stop', 'stop', 'start', 'start']);
});

test('a page that is left without a connection releases when it is back', async context => {
  const leave = await opened(context);
  const lease = await client.locks.acquire('a');
  members.socket.end(1006);
  await settle();
  leave();
  await time.pass(200);

  assert.deepEqual([lease.signal.aborted, asked('lock.release')], [true, ['a']]);
});

test('close sends every release, even if the member is too slow to confirm one', async () => {
  await connected();
  await Promise.all(numbered('a', 500).map(name => client.locks.acquire(name)));
  members.on['lock.release'] = () => undefined;
  await Promise.all([client.close(), time.pass(3_000)]);

  assert.deepEqual(asked('lock.release'), numbered('a', 500));
});

test('a page whose socket is gone releases over HTTP, after the signals have aborted', async context => {
  const leave = await opened(context);
  const leases = await Promise.all(numbered('a/', 201).map(name => client.locks.acquire(name)));
  const sent = [];
  context.mock.method(globalThis, 'fetch', async (url, { keepalive }) =>
    sent.push([url, keepalive, leases.every(lease => lease.signal.aborted)]));
  members.socket.end(1001);
  leave();

  assert.deepEqual(sent[0], ['http://a:8080/v1/locks/a%2F0/release', true, true]);
  assert.equal(sent.length, 200);
});
