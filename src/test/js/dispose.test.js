/** Tests what `await using` calls. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, time, watched } from './member.js';

let members;
let client;
let lease;

beforeEach(async () => {
  members = new Members();
  client = connect('http://a:8080', { WebSocket: members.WebSocket });
  lease = await client.locks.acquire('a');
});

afterEach(() => Promise.all([client.close(), time.pass(3_000)]));

test('the end of the block releases the lease, once', async () => {
  await lease[Symbol.asyncDispose]();
  await lease[Symbol.asyncDispose]();

  assert.deepEqual([lease.held(), members.asked('lock.release').length], [false, 1]);
});

test('the end of the block reports a lease that was lost, whoever has noticed it', async () => {
  const other = await client.locks.acquire('b');
  members.socket.say({ event: 'lock.lost', data: { ...lease, reason: 'broken' } });
  await assert.rejects(lease[Symbol.asyncDispose](), { code: 'lost', message: /a was lost before the work had ended/ });

  members.on['lock.release'] = () => {
    throw 'lost';
  };
  await assert.rejects(other[Symbol.asyncDispose](), { code: 'lost' });
});

test('a loss that release has reported is not reported again', async () => {
  members.socket.say({ event: 'lock.lost', data: { ...lease, reason: 'broken' } });
  await assert.rejects(lease.release(), { code: 'lost' });

  await assert.doesNotReject(lease[Symbol.asyncDispose]());
});

test('members that do not answer hold up the end of the block for 2 s, and do not fail it', async () => {
  members.on['lock.release'] = () => undefined;
  const outcome = watched(lease[Symbol.asyncDispose]());
  await time.pass(1_900);
  assert.deepEqual(outcome, {});
  await time.pass(200);

  assert.deepEqual(outcome, { value: undefined });
});

test('the end of the block closes a client, which releases its leases', async () => {
  await client[Symbol.asyncDispose]();

  assert.deepEqual([client.state, members.asked('lock.release').length], ['closed', 1]);
});

test('a generator is no callback, because its body would run after the release', async () => {
  for (const generator of [function* () {}, async function* () {}]) {
    await assert.rejects(client.locks.request('b', generator), { name: 'TypeError', message: /^callback: .*GeneratorFunction/ });
  }
});
