/** Tests which cluster a client keeps to, and when it follows another one [R6]. */

import assert from 'node:assert/strict';
import { afterEach, beforeEach, mock, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, time, watched } from './member.js';

let members;
let client;
let own;
let sameName;
let otherName;
let serial = 0; // A process prints each warning once.

beforeEach(() => {
  members = new Members();
  own = { cluster: 'shop', clusterId: `own${++serial}` };
  sameName = { cluster: 'shop', clusterId: 'new' };
  otherName = { cluster: 'bank', clusterId: 'new' };
  mock.method(Math, 'random', () => 0); // The first address comes first.
  mock.method(console, 'warn', () => {});
  mock.method(console, 'error', () => {});
});

afterEach(async () => {
  await Promise.all([client.close(), time.pass(15_000)]);
  mock.restoreAll();
  assert.deepEqual(openHosts(), []);
});

const urlsOf = hosts => [...hosts].map(host => `http://${host}:8080`);
const hostOf = ({ url }) => new URL(url).hostname;
const openHosts = () => members.sockets.filter(socket => socket.readyState !== 3).map(hostOf);
const printed = method => console[method].mock.calls.map(call => call.arguments[1]);
const askedHosts = () => [...new Set(members.requests.filter(({ op }) => op !== 'auth').map(({ socket }) => hostOf(socket)))];

/** Connects to the host `a` of the own cluster, which lists others. Each letter is a host. */
async function start(given, listed, options) {
  members.welcomes = { a: { ...own, members: urlsOf(listed) } };
  client = connect(urlsOf(given), { WebSocket: members.WebSocket, ...options });
  await time.pass(2_000);
}

/** From now on, these hosts welcome so, or are silent. The others refuse. */
function serve(welcomes, silent = '') {
  members.welcomes = welcomes;
  members.delays = Object.fromEntries([...silent].map(host => [host, Infinity]));
  members.dead = [...'abcde'].filter(host => !(host in welcomes) && !silent.includes(host));
}

/** The same, after the end of the client's socket. */
function change(welcomes, silent) {
  serve(welcomes, silent);
  members.requests = [];
  members.sockets.filter(socket => socket.readyState === 1).forEach(socket => socket.end(1006));
}

for (const [place, given, listed] of [['given', 'ab', ''], ['discovered', 'a', 'b']]) {
  for (const name of ['shop', 'bank']) {
    test(`another cluster named ${name} at a ${place} address gets no request`, async () => {
      await start(given, listed);
      const lease = await client.locks.acquire('kept', { ttl: 600_000 });
      change({ b: { cluster: name, clusterId: 'new', members: urlsOf('c') } });
      await time.pass(0);
      const [tried, waiting] = [0, 600_000].map(wait => watched(client.locks.acquire('x', { wait })));
      await time.pass(90_000);

      const warning = `ws://b:8080/v1/ws leads to another cluster, ${name} (id new); this client keeps to shop (id ${own.clusterId})`;
      assert.deepEqual(askedHosts(), []);
      assert.deepEqual(printed('warn'), [warning]);
      assert.equal(tried.failure.message, `no member responded in time; ${warning}`);
      assert.ok(members.sockets.length < 50, 'the client backs off');
      assert.ok(!members.sockets.map(hostOf).includes('c'));

      serve({ a: own });
      await time.pass(10_000);
      assert.ok(waiting.value.held() && lease.held());
      assert.deepEqual(printed('error'), []);
    });
  }
}

test('a restart at the only address is followed at once: leases are lost, waits and watches go on', async () => {
  await start('a', 'b', { discover: false });
  const lease = await client.locks.acquire('kept', { ttl: 600_000, renew: false });
  const grant = members.on['lock.acquire'];
  members.on['lock.acquire'] = members.on['counter.add'] = () => undefined;
  const waiting = watched(client.locks.acquire('x'));
  const counted = watched(client.call('counter.add', { counter: 'c', delta: 1 }));
  client.watch(['members'], () => {});
  await time.pass(10);
  let sentBeforeLoss;
  lease.signal.addEventListener('abort', () => (sentBeforeLoss = members.requests.length));
  members.on['lock.acquire'] = grant;
  change({ a: sameName });
  await time.pass(1);

  assert.equal(sentBeforeLoss, 0);
  assert.ok(waiting.value.held());
  assert.equal(counted.failure.code, 'internal');
  assert.deepEqual(members.requests.map(({ op }) => op), ['lock.acquire', 'watch.start']);
  assert.deepEqual(printed('error'),
    [`this client now uses the cluster shop (id new) instead of shop (id ${own.clusterId}); its leases are lost`]);
});

test('a given name is familiar if it leads to the same cluster as a listed IP address', async () => {
  await start('ab', 'e');
  change({ b: sameName, e: sameName });
  await time.pass(2_000);

  assert.equal(client.state, 'connected');
});

test('a new id loses the leases, also after a member that has told none', async () => {
  await start('a', '');
  const lease = await client.locks.acquire('old', { ttl: 600_000 });
  change({ a: { cluster: 'shop' } }); // It has restarted empty, and has no quorum yet.
  await time.pass(2_000);
  change({ a: sameName });
  await time.pass(2_000);

  assert.deepEqual([client.state, lease.held(), printed('error').length], ['connected', false, 1]);
});

test('the waits on a silent socket stay while there is no other, also after a change of a counter has failed', async () => {
  await start('a', '');
  members.on['lock.acquire'] = members.on['counter.add'] = members.on.ping = () => undefined;
  watched(client.locks.acquire('x', { wait: 600_000 }));
  const counted = watched(client.call('counter.add', { counter: 'c', delta: 1 }));
  const old = members.socket;
  serve({}, 'a');
  await time.pass(12_000);

  assert.equal(counted.failure.code, 'internal');
  assert.equal(old.readyState, 1);
});

test('a participant stops its partitions when the client follows, and joins again', async () => {
  members.on['lock.get'] = () => ({ holders: [{ holder: '', token: place }] });
  members.on['lock.names'] = () => ({ names: [] });
  let place;
  const grant = members.on['lock.acquire'];
  members.on['lock.acquire'] = args => {
    const granted = grant(args);
    place = args.lock.endsWith('/group') ? granted.token : place;
    return granted;
  };
  const calls = [];
  await start('a', '');
  client.locks.partitions('g', 1, { start: () => void calls.push('start'), stop: () => void calls.push('stop') });
  await time.pass(2_000);
  change({ a: sameName });
  await time.pass(5_000);

  assert.deepEqual(calls, ['start', 'stop', 'start']);
});

for (const [what, given, listed, welcomes, followed] of [
  ['most given addresses, under another name', 'abc', '', () => ({ b: otherName, c: otherName }), true],
  ['half of them, under another name', 'abcd', 'bcd', () => ({ a: otherName, b: otherName }), false],
  ['two clusters that share most of them', 'abc', '', () => ({ b: otherName, c: sameName }), false],
  ['an address where the own cluster has answered', 'abc', '', () => ({ a: sameName }), true],
  ['a given address that the own cluster has listed', 'abc', 'b', () => ({ b: sameName }), true],
  ['a member that has served the own id', 'a', 'b', () => ({ b: { ...sameName, formerClusterId: own.clusterId } }), true],
  ['a member that has served another id', 'a', 'b', () => ({ b: { ...sameName, formerClusterId: 'old' } }), false],
]) {
  test(`${what}: the client ${followed ? 'follows' : 'does not follow'}`, async () => {
    await start(given, listed);
    change(welcomes());
    await time.pass(followed ? 1_000 : 90_000);

    assert.equal(client.state, followed ? 'connected' : 'connecting');
    assert.equal(printed('error').length, Number(followed));
  });
}

test('the event members makes an address familiar, also without discovery', async () => {
  await start('abc', '', { discover: false });
  members.socket.say({ event: 'members', data: { members: ['no URL', ...urlsOf('b')] } });
  change({ b: sameName });
  await time.pass(1_000);

  assert.equal(printed('error').length, 1);
});

test('a silent address delays following a familiar one by a minute', async () => {
  await start('abc', 'bc');
  change({ b: sameName }, 'c');
  await time.pass(59_000);
  assert.equal(client.state, 'connecting');

  await time.pass(30_000);
  assert.deepEqual(openHosts(), ['b']);
  assert.equal(printed('error').length, 1);
});

test('a silent address delays following most addresses by one round', async () => {
  await start('abc', 'bc');
  change({ a: sameName, b: sameName }, 'c');
  await time.pass(1_000);
  members.sockets.findLast(socket => hostOf(socket) === 'b').say({ event: 'members', data: { members: urlsOf('d') } });
  assert.equal(client.state, 'connecting');

  await time.pass(2_100);
  assert.deepEqual(openHosts(), ['b']);
  assert.deepEqual(client.welcome.members, urlsOf('d'));
});

test('the own cluster wins the round, even at a discovered member that has failed before', async () => {
  await start('a', 'bc');
  const lease = await client.locks.acquire('kept', { ttl: 600_000 });
  change({});
  await time.pass(20_000);
  serve({ a: sameName, b: own }, 'c');
  members.delays.b = 1_000;
  await time.pass(5_000);

  assert.deepEqual([openHosts(), askedHosts()], [['b'], ['b']]);
  assert.ok(lease.held());
});

test('an address that has led elsewhere beside the own cluster is not familiar any more', async () => {
  await start('abc', 'bc');
  change({ b: sameName, c: own });
  await time.pass(2_000);
  assert.deepEqual(openHosts(), ['c']);

  change({ b: sameName });
  await time.pass(90_000);
  assert.equal(client.state, 'connecting');
});

test('after following, the addresses of the former cluster are not familiar', async () => {
  await start('abc', 'bc');
  change({ a: sameName });
  await time.pass(2_000);
  change({ b: own });
  await time.pass(90_000);

  assert.deepEqual([client.state, client.welcome.clusterId], ['connecting', 'new']);
});

test('a member without an id matches by its name, and the first id stays', async () => {
  own = { cluster: 'shop' };
  await start('ab', '');
  for (const welcome of [{ cluster: 'shop', clusterId: 'first' }, { cluster: 'shop' }]) {
    change({ a: welcome });
    await time.pass(2_000);
    assert.equal(client.state, 'connected');
  }
  change({ b: sameName });
  await time.pass(2_000);
  change({ b: { cluster: 'bank' } });
  await time.pass(10_000);

  assert.deepEqual(printed('warn'), ['shop (id new)', 'bank'].map(other =>
    `ws://b:8080/v1/ws leads to another cluster, ${other}; this client keeps to shop (id first)`));
  assert.deepEqual(printed('error'), []);
});

for (const credential of ['secret', () => 'secret']) {
  test(`the round authenticates with a ${typeof credential}`, async () => {
    members.authenticated = false;
    members.on.auth = ({ token }, socket) => {
      if (!socket.isWelcomed) {
        socket.isWelcomed = true;
        queueMicrotask(() => socket.say({ event: 'welcome', data: { ...members.welcome, ...members.welcomes[hostOf(socket)] } }));
      }
      return { subject: `${token} at ${hostOf(socket)}`, scopes: [] };
    };
    await start('abc', 'bc', { credential });
    change({ b: sameName, c: own });
    await time.pass(100);

    assert.deepEqual([client.state, client.identity.subject, openHosts()], ['connected', 'secret at c', ['c']]);
  });
}

test('a round ends with its first socket, and with the client', async () => {
  await start('abc', 'bc');
  change({ b: sameName }, 'c');
  await time.pass(1_000);
  const round = members.sockets.filter(socket => socket.readyState !== 3).slice(-1);
  members.sockets.findLast(socket => hostOf(socket) === 'b').end(1006);
  await time.pass(0);
  assert.deepEqual(round.map(socket => [hostOf(socket), socket.readyState]), [['c', 3]]);

  await time.pass(6_000);
  assert.deepEqual(openHosts(), ['b', 'c'], 'the next round runs, and afterEach finds its sockets closed');
});
