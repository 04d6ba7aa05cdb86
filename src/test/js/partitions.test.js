import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HandlerCalls } from '../../main/js/handlers.js';
import { connect } from '../../main/js/client.js';
import { PartitionRun } from '../../main/js/run.js';
import { Share } from '../../main/js/share.js';
import { TroubleLog } from '../../main/js/trouble.js';
import { Members, settle, time } from './member.js';

function runOf(handler) {
  const loss = new AbortController();
  const lease = { lock: 'p', signal: loss.signal, held: () => !loss.signal.aborted };
  const alarms = { after: (_, action) => action(), afterUnlessFinished: () => () => {} };
  const calls = new HandlerCalls({ alarms }, new TroubleLog(alarms));
  return { loss, run: new PartitionRun({ alarms, calls, clock: { now: () => 0 } }, handler, 0, lease) };
}

test('a handler that keeps failing is called six times', async t => {
  t.mock.method(console, 'warn', () => {});
  const fail = t.mock.fn(() => assert.fail());
  assert.equal(await runOf({ start: fail, stop: fail }).run.run(), 'not started');
  const { run } = runOf({ start: () => run.giveUp(), stop: fail });
  assert.equal(await run.run(), 'not stopped');
  assert.equal(fail.mock.callCount(), 12);
});

test('a loss during the start stops the work at once, and again afterwards', async () => {
  const story = [];
  const { loss, run } = runOf({
    start: () => new Promise(setImmediate).then(() => story.push('started')),
    stop: () => story.push('stop'),
  });
  const outcome = run.run();
  loss.abort();
  assert.equal(await outcome, 'stopped');
  assert.deepEqual(story, ['stop', 'started', 'stop']);
});

test('a partition that stays free is adopted, unless it failed here, and is offered again', () => {
  const share = new Share(6);
  share.regrouped(0, 2);
  share.failed(4, 0);
  assert.deepEqual(share.choose([4, 5], 3, true, 0), []);
  assert.deepEqual(share.choose([4, 5], 3, true, 5_000), [5]);
  share.choose([], 4, true, 34_000);
  assert.equal(share.limit, 4);
  share.choose([], 4, true, 35_000);
  assert.equal(share.limit, 3);
});

test('a conflict names the count of the group', async t => {
  t.mock.method(console, 'warn', () => {});
  const members = new Members();
  members.on['lock.acquire'] = () => {
    throw { code: 'conflict', details: { limit: 10_008 } };
  };
  const client = connect('http://a:8080', { WebSocket: members.WebSocket });
  await settle();

  const partitions = client.locks.partitions('work', 4, { start() {}, stop() {} });
  const refused = assert.rejects(partitions.ready(), { message: 'count: 4 (expected: 8, with which work runs now)' });
  await time.pass(100);
  await refused;
  await Promise.all([client.close(), time.pass(3_500)]);
});
