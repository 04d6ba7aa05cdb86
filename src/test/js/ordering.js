/**
 * Adapts the queues of the client to `OrderingRuleTest`. The argument names the queue. Reads the scenarios from the
 * standard input, and prints a line for each, with its requests in the order in which they went over the socket.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { json } from 'node:stream/consumers';
import { connect } from '../../main/js/client.js';
import { Members, settle, time, watched } from './member.js';

const queues = {
  /** The window is congested by as many unanswered releases and reads as it allows. */
  async SendWindow(client, members, arrivals) {
    members.on = {};
    for (const [op, count] of [['lock.release', 400], ['lock.get', 200]]) {
      for (let i = 0; i < count; i++) {
        watched(client.call(op, { lock: `filler/${i}`, leaseId: 'filler' }));
      }
    }
    const fillers = members.requests.splice(0);
    arrivals.forEach(({ op, args }) => watched(client.call(op, args)));
    await settle();
    assert.deepEqual(members.asked('lock.acquire').filter(({ args }) => args.lock.startsWith('other/')), []);
    fillers.forEach(({ id, socket }) => socket.say({ id, ok: true, result: {} }));
    await settle();
    return members.requests.filter(({ op }) => op.startsWith('lock.'));
  },

  /** A saturated member refuses the first attempt of each acquire. The scenario's lease id is the holder's name. */
  async RetryQueue(client, members, arrivals) {
    const abort = new AbortController();
    const acquire = ({ lock, leaseId }) =>
      client.locks.acquire(lock, { holder: leaseId, wait: 60_000, signal: leaseId === 'x' && lock === 'a' ? abort.signal : undefined });
    const held = arrivals.find(({ args }) => args.token);
    const lease = held && await acquire(held.args);
    members.on['lock.acquire'] = () => {
      throw { code: 'too_many', details: { retryAfter: 1 } };
    };
    const actions = {
      'lock.acquire': acquire,
      'lock.cancel': async () => abort.abort(),
      'lock.renew': () => lease.renew(),
      'lock.downgrade': () => lease.downgrade(),
      'lock.release': () => lease.release(),
    };
    for (const { op, args } of arrivals) {
      watched(actions[op](args));
      await settle();
    }
    const firstAttempts = members.asked('lock.acquire');
    members.on['lock.acquire'] = () => undefined;
    await time.pass(2_000);
    const names = new Map(members.asked('lock.acquire').map(({ args }) => [args.leaseId, args.holder]));
    return members.requests
      .filter(request => request.op.startsWith('lock.') && !firstAttempts.includes(request))
      .map(({ op, args }) => ({ op, args: { ...args, leaseId: names.get(args.leaseId) } }));
  },
};

const scenarios = await json(process.stdin);

test('each scenario drains', async () => {
  for (const arrivals of scenarios) {
    const members = new Members();
    const client = connect('http://a:8080', { WebSocket: members.WebSocket });
    await settle();
    members.requests = [];
    const left = await queues[process.argv[2]](client, members, arrivals);
    console.log(JSON.stringify(left.map(({ op, args }) => ({ op, args }))));
    await Promise.all([client.close(), time.pass(3_000)]);
  }
});
