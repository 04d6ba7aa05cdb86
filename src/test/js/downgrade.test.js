/** Tests `lease.downgrade()`. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, time, watched } from './member.js';

let members;
let client;
let lease;

beforeEach(async () => {
  members = new Members();
  client = connect(['http://a:8080', 'http://b:8080'], { WebSocket: members.WebSocket });
  lease = await client.locks.acquire('a');
});

afterEach(() => client.close());

/** @param {string | object} refusal a code, or a whole error */
function refuse(refusal) {
  members.on['lock.downgrade'] = () => {
    throw refusal;
  };
}

test('a downgraded lease is shared, keeps its token, and is still renewed', async () => {
  await lease.downgrade();
  await time.pass(60_000);

  assert.deepEqual(members.asked('lock.downgrade')[0].args, { lock: 'a', leaseId: lease.leaseId, token: 101 });
  assert.deepEqual([lease.mode, lease.token, lease.held()], ['shared', 101, true]);
});

test('a downgrade whose socket ends is repeated over the next one', async () => {
  const answer = members.on['lock.downgrade'];
  members.on['lock.downgrade'] = () => undefined;
  const outcome = watched(lease.downgrade());
  await time.pass(10);
  members.on['lock.downgrade'] = answer;
  members.socket.end(1006);
  await time.pass(200);

  assert.deepEqual([outcome, lease.mode], [{ value: undefined }, 'shared']);
});

test('a refused downgrade changes nothing', async () => {
  refuse('conflict');
  await assert.rejects(lease.downgrade(), { code: 'conflict' });

  assert.deepEqual([lease.mode, lease.held(), members.sockets.length], ['exclusive', true, 1]);
});

test('a downgrade that finds the lease gone aborts its signal, and no further one is sent', async () => {
  refuse('lost');
  await assert.rejects(lease.downgrade(), { code: 'lost' });
  await assert.rejects(lease.downgrade(), { code: 'lost' });

  assert.deepEqual([lease.signal.aborted, members.asked('lock.downgrade').length], [true, 1]);
});
