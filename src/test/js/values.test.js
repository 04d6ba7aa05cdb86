/** A value arrives as it was sent, or its call fails. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { inspect } from 'node:util';
import { runInNewContext } from 'node:vm';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

const LARGE = 9007199254740993n;
const LOCK = `{"lock":"a","waiters":[],"holders":[{"holder":"other","token":7,"metadata":{"id":${LARGE}}}]}`;

let members;
let client;

beforeEach(() => {
  members = new Members();
  client = connect('http://a:8080', { WebSocket: members.WebSocket });
  return settle();
});

afterEach(() => Promise.all([client.close(), time.pass(3_500)]));

/** Answers the last request with a text, which can hold what a number cannot. */
function answer(result) {
  members.socket.onmessage({ data: `{"id":${members.requests.at(-1).id},"ok":true,"result":${result}}` });
}

for (const [name, call, result] of [
  ['a counter', () => client.call('counter.add', { counter: 'c', delta: 1 }), `{"value":${LARGE}}`],
  ['a reply', () => client.request('e', 'k', 1), `{"reply":{"ids":[1,-${LARGE}]}}`],
  ['metadata', () => client.locks.get('a'), LOCK],
]) {
  test(`an integer beyond 2^53 in ${name} fails its call, and nothing else`, async () => {
    const lease = await client.locks.acquire('mine');
    const outcome = call();
    answer(result);

    await assert.rejects(outcome, { code: 'internal', message: /was carried out.*9007199254740993 .*bigint/ });
    await lease.renew();
    assert.equal(members.sockets.length, 1);
  });
}

test('with bigint, only an integer beyond 2^53 arrives as a BigInt', async () => {
  const reply = client.request('e', 'k', 1, { bigint: true });
  answer(`{"reply":[${LARGE},"${LARGE}",9007199254740991,0.9007199254740993,1.0E20]}`);
  const count = client.call('counter.get', { counter: 'c' }, { bigint: true });
  answer(`{"value":${LARGE}}`);

  assert.deepEqual(await reply, [LARGE, `${LARGE}`, 9007199254740991, 0.9007199254740993, 1e20]);
  assert.deepEqual(await count, { value: LARGE });
});

test('the metadata of another holder fails no election, query or watch', async () => {
  const leader = client.election('e').leader();
  answer(LOCK);
  const snapshot = client.locks.query();
  answer(`{"locks":[${LOCK}]}`);
  const watching = new Promise(resolve => client.watch(['lock:a'], (_, data) => resolve(data)));
  answer(`{"state":{"lock:a":${LOCK}}}`);

  assert.deepEqual(await leader, { holder: 'other', token: 7 });
  assert.equal((await snapshot).held.length, 1);
  assert.equal((await watching).state['lock:a'].holders[0].metadata.id, LARGE);
});

test('what JSON would change is not sent', async () => {
  for (const value of [NaN, -Infinity, [undefined], () => 1, Symbol('s'), new Date(NaN), /a/, new Error('e'),
    Promise.resolve(1), new Float64Array(1), new Map([[{}, 1]]), new Map([[1, 1], ['1', 2]]), new Set([NaN])]) {
    const outcomes = [
      client.request('e', 'k', { value }),
      client.locks.acquire('a', { metadata: { value } }),
      client.call('counter.add', { counter: 'c', delta: value }),
    ].map(watched);
    await settle();

    assert.deepEqual(outcomes.map(({ failure }) => failure?.code), Array(3).fill('bad_request'), inspect(value));
  }
  assert.deepEqual(members.requests, []);
  await assert.rejects(client.request('e', 'k', { bonus: NaN }), { message: 'bonus: NaN (expected: a finite number)' });
});

test('a BigInt, a set, a map and bytes keep their values, also those of another realm', async context => {
  const send = context.mock.method(members.socket, 'send');
  const values = runInNewContext(`[${LARGE}n, new Set([1]), new Map([[2, 3]]), new Uint8Array(1), new Date(0), 1e18, { no: undefined }]`);
  watched(client.request('e', 'k', values));
  await client.locks.acquire('a', { metadata: { values } });
  watched(client.call('counter.add', { counter: 'c', delta: -0 }));

  const [message, acquire, add] = send.mock.calls.map(call => call.arguments[0]);
  const expected = `[${LARGE},[1],{"2":3},"AA==","1970-01-01T00:00:00.000Z",1e+18,{}]`;
  assert.ok(message.includes(expected), message);
  assert.ok(acquire.includes(expected), acquire);
  assert.match(add, /"delta":0}/);
});
