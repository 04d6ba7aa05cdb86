/** Participants beside code that fails or hangs, at a member that the test plays with a table of leases. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, time, watched } from './member.js';

const idle = { start() {}, stop() {} };

/** One group, with a client for each participant. */
class Group {
  leases = [];
  token = 0;
  clients = [];
  isFull = false;

  constructor(context, count) {
    this.count = count;
    const warn = context.mock.method(console, 'warn', () => {});
    this.warnings = () => warn.mock.calls.map(call => call.arguments.join(' '));
    context.after(() => Promise.all([...this.clients.map(client => client.close()), time.pass(15_000)]));
  }

  #live() {
    return (this.leases = this.leases.filter(({ until }) => until > time.millis));
  }

  join(handler) {
    const members = new Members();
    const own = ({ leaseId }) => this.#live().find(lease => lease.leaseId === leaseId) ?? {};
    const { 'lock.renew': renew, 'lock.release': release } = members.on;
    Object.assign(members.on, {
      'lock.acquire': args => this.#acquire(args),
      'lock.renew': args => Object.assign(own(args), { until: time.millis + 10_000 }) && renew({ ...args, ttl: 10_000 }),
      'lock.release': args => Object.assign(own(args), { until: 0 }) && release(args),
      'lock.get': ({ lock }) => ({ holders: this.#live().filter(lease => lease.lock === lock) }),
      'lock.names': () => ({ names: this.#live().map(({ lock }) => lock) }),
    });
    const client = connect('http://a:8080', { WebSocket: members.WebSocket });
    this.clients.push(client);
    return client.locks.partitions('work', this.count, handler);
  }

  #acquire({ lock, leaseId, mode }) {
    if (mode !== 'permit' && this.isFull) {
      throw { code: 'too_many', message: 'locks.memory is full' };
    }
    if (mode !== 'permit' && this.#live().some(lease => lease.lock === lock)) {
      throw 'held';
    }
    const lease = { lock, leaseId, token: ++this.token, holder: '', ttl: 10_000, waited: 0, until: time.millis + 10_000 };
    this.leases.push(lease);
    return lease;
  }

  /** Leaves a place behind, as a process does that crashes after `ready()`. */
  crash() {
    this.#acquire({ lock: 'carabiner.partitions/work/group', leaseId: `dead-${this.token}`, mode: 'permit' });
  }
}

async function within(seconds, condition) {
  for (let passed = 0; !condition(); passed++) {
    assert.ok(passed < seconds, `${condition}`);
    await time.pass(1_000);
  }
}

test('a healthy participant runs all partitions beside failing ones, and shares them when those recover', async t => {
  const group = new Group(t, 24);
  const healthy = group.join(idle);
  await within(5, () => healthy.running().size === 24);
  let isBroken = true;
  const failing = Array.from({ length: 7 }, () => group.join({ start: () => assert.ok(!isBroken), stop() {} }));
  await within(5, () => healthy.running().size === 3);

  await within(30, () => healthy.running().size === 24);

  assert.equal(group.warnings().length, failing.length);
  isBroken = false;
  await within(130, () => [healthy, ...failing].every(one => one.running().size === 3));
});

test('a healthy participant runs all partitions beside a crash loop', async t => {
  const group = new Group(t, 24);
  const healthy = group.join(idle);
  await within(5, () => healthy.running().size === 24);

  for (let crashes = 0; crashes < 20; crashes++) {
    group.crash();
    await time.pass(3_000);
    assert.ok(crashes < 10 || healthy.running().size === 24, `${healthy.running().size} after ${crashes} crashes`);
  }
});

test('a start that hangs is named after 30 s', async t => {
  const group = new Group(t, 1);
  group.join({ start: () => new Promise(() => {}), stop() {} });

  await time.pass(29_000);
  assert.deepEqual(group.warnings(), []);
  await time.pass(2_000);

  assert.deepEqual(group.warnings(), ['partition %s has not finished its start after 30 s carabiner.partitions/work/0-of-1']);
});

test('starts that all throw print two warnings in a minute', async t => {
  const group = new Group(t, 8);
  group.join({ start: () => assert.fail(), stop() {} });

  await time.pass(61_000);

  assert.equal(group.warnings().length, 2);
  assert.match(group.warnings()[1], /\d{3} more of this kind in the last minute: AssertionError/);
});

test('partitions that the member refuses are reported with count and cause', async t => {
  const group = new Group(t, 3);
  group.isFull = true;
  group.join(idle);

  await time.pass(60_000);

  assert.equal(group.warnings().length, 1);
  assert.match(group.warnings()[0], /run nowhere.* 3 3 carabiner.* locks.memory is full$/);
});

for (const [when, seconds, before] of [['at once', 2, close => close()], ['later', 31, close => Promise.resolve().then(close)]]) {
  test(`a start that awaits the close of its participant ${when} goes on`, async t => {
    const group = new Group(t, 1);
    const partitions = group.join({ start: () => before(() => partitions.close()), stop() {} });
    const ready = watched(partitions.ready());
    await time.pass(100);
    assert.ok('value' in ready);

    await within(seconds, () => group.leases.every(({ until }) => until < time.millis));
  });
}
