/** Tests how `locks.query()` pages through many locks. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members } from './member.js';

let members;
let client;

beforeEach(() => {
  members = new Members();
  client = connect('http://a:8080', { WebSocket: members.WebSocket });
});

afterEach(() => client.close());

/** @param {number} total how many locks the members have. Their names are numbers */
function serve(total) {
  members.on['lock.list'] = ({ after = '0', count }) => {
    const locks = Array.from({ length: Math.min(count, total - Number(after)) }, (_, index) =>
      ({ lock: String(Number(after) + index + 1), mode: 'shared', holders: [{ holder: 'h' }], waiters: [] }));
    return { locks, next: locks.at(-1).lock === String(total) ? undefined : locks.at(-1).lock };
  };
}

test('query follows the pages to the last one', async () => {
  serve(10_000);
  const { held } = await client.locks.query();

  assert.deepEqual([held.length, held.at(-1)], [10_000, { name: '10000', mode: 'shared', clientId: 'h' }]);
});

test('query refuses more locks than that, and does not read them all', async () => {
  serve(1_000_000);

  await assert.rejects(client.locks.query({ prefix: 'a' }), { code: 'too_many', message: /^prefix: "a" \(expected: .*10000/ });
  assert.equal(members.asked('lock.list').length, 11);
});

test('query refuses what is not its options, instead of listing all locks', async () => {
  await assert.rejects(client.locks.query('orders/'), new TypeError('options: a string (expected: an object)'));
  await assert.rejects(client.locks.query({ name: 'a' }), new TypeError('name: unknown option (expected: prefix)'));
});
