import assert from 'node:assert/strict';
import { hostname } from 'node:os';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../../main/js/client.js';
import { Members, page, settle, time, watched } from './member.js';

let members;
let client;

beforeEach(() => {
  members = new Members();
});

afterEach(async () => {
  const closed = client.close();
  await time.pass(3_500);
  await closed;
});

async function connected(options = {}, urls = 'http://a:8080') {
  client = connect(urls, { WebSocket: members.WebSocket, ...options });
  await settle();
  return client;
}

/** Has the members ask for credentials, and accept each for so long. */
function admitFor(millis) {
  members.authenticated = false;
  members.on.auth = (args, socket) => {
    queueMicrotask(() => socket.say({ event: 'welcome', data: members.welcome }));
    return { subject: 'me', scopes: [], expires: new Date(Date.now() + millis).toISOString() };
  };
}

test('request runs the function under the lock, and releases it', async () => {
  await connected({ holder: 'me' });
  const result = await client.locks.request('orders/42', async lease => {
    assert.equal(lease.held(), true);
    assert.equal(members.asked('lock.release').length, 0);
    return lease.token;
  });

  assert.equal(result, 101);
  const [{ args }] = members.asked('lock.acquire');
  assert.deepEqual([args.lock, args.wait, args.onClose, args.holder], ['orders/42', 3_600_000, undefined, 'me']);
  assert.deepEqual(members.asked('lock.release')[0].args, { lock: 'orders/42', leaseId: args.leaseId, token: 101 });
});

test('a lease is renewed after a third of its time', async () => {
  await connected();
  members.ttl = 9_000;
  const lease = await client.locks.acquire('a', { ttl: 9_000 });
  await time.pass(2_900);
  assert.equal(members.asked('lock.renew').length, 0);
  await time.pass(60_000);

  assert.equal(lease.held(), true);
  assert.ok(members.asked('lock.renew').length >= 20);
});

test('renewals that fail do not end a lease, but its time does, before that of the member', async () => {
  await connected();
  members.on['lock.renew'] = () => {
    throw 'unavailable';
  };
  const lease = await client.locks.acquire('a', { ttl: 10_000 });
  await time.pass(9_800);
  assert.equal(lease.held(), true);
  await time.pass(90);

  assert.equal(lease.signal.aborted, true);
  assert.equal(lease.signal.reason.code, 'lost');
  await assert.rejects(lease.release(), { code: 'lost' });
});

test('a lease counts from the sending of the request, not from the answer', async () => {
  await connected();
  members.on['lock.renew'] = () => undefined;
  const acquire = members.on['lock.acquire'];
  members.on['lock.acquire'] = () => undefined;
  const acquired = client.locks.acquire('a', { ttl: 10_000 });
  await time.pass(3_000);
  const [{ id, args, socket }] = members.asked('lock.acquire');
  socket.say({ id, ok: true, result: acquire(args) });
  const lease = await acquired;

  assert.equal(lease.remaining(), 10_000 * 0.99 - 20 - 3_000);
});

test('a grant that is nearly over is renewed before the caller gets it', async () => {
  await connected();
  const acquire = members.on['lock.acquire'];
  members.on['lock.acquire'] = () => undefined;
  const acquired = client.locks.acquire('a', { ttl: 5_000 });
  await time.pass(3_900);
  const [{ id, args, socket }] = members.asked('lock.acquire');
  members.ttl = 5_000;
  socket.say({ id, ok: true, result: acquire(args) });
  const lease = await acquired;

  assert.equal(members.asked('lock.renew').length, 1);
  assert.equal(lease.remaining(), 5_000 * 0.99 - 20);
});

test('a machine that slept knows at once that its lease is lost', async () => {
  await connected();
  const lease = await client.locks.acquire('a', { ttl: 30_000 });
  await time.pass(1_000);
  time.sleep(60_000);

  assert.equal(lease.held(), false);
  assert.equal(lease.signal.aborted, true);
});

test('the signal of a lease aborts soon after the machine has woken', async () => {
  await connected();
  const lease = await client.locks.acquire('a', { ttl: 30_000 });
  time.sleep(60_000);
  await time.pass(100);

  assert.equal(lease.signal.aborted, true);
});

test('a lease ends when the member says so, but not for an earlier grant', async () => {
  await connected();
  const lease = await client.locks.acquire('a');
  const { leaseId, token } = lease;
  members.socket.say({ event: 'lock.lost', data: { lock: 'a', leaseId, token: token - 1, reason: 'expired' } });
  members.socket.say({ event: 'something.new', data: {} });
  assert.equal(lease.held(), true);
  members.socket.say({ event: 'lock.lost', data: { lock: 'a', leaseId, token, reason: 'broken' } });

  assert.equal(lease.held(), false);
  assert.equal(lease.signal.reason.details.reason, 'broken');
});

test('over a new socket, leases are renewed and waits repeated with what is left of them', async () => {
  await connected();
  const lease = await client.locks.acquire('a');
  members.on['lock.acquire'] = () => undefined;
  watched(client.locks.acquire('b', { wait: 60_000 }));
  await time.pass(5_000);
  const renewals = members.asked('lock.renew').length;
  members.socket.end(1006);
  await time.pass(200);

  assert.equal(members.sockets.length, 2);
  assert.equal(members.asked('lock.renew').length, renewals + 1);
  const [, first, again] = members.asked('lock.acquire');
  assert.equal(again.args.leaseId, first.args.leaseId);
  assert.ok(again.args.wait > 54_800 && again.args.wait <= 55_000);
  assert.equal(lease.held(), true);
});

test('a release that a dying member has carried out is no loss, though the next one knows nothing of it', async () => {
  await connected();
  members.on['lock.release'] = (args, socket) => {
    if (socket !== members.sockets[0]) {
      throw 'lost';
    }
    socket.end(1006);
  };
  const done = watched(client.locks.request('a', () => 'done'));
  await time.pass(1_000);

  assert.deepEqual(done, { value: 'done' });
});

test('a lease that the client is not to renew is not renewed over a new socket either', async () => {
  await connected();
  const lease = await client.locks.acquire('a', { ttl: 10_000, renew: false });
  members.socket.end(1006);
  await time.pass(9_890);

  assert.equal(members.sockets.length, 2);
  assert.equal(members.asked('lock.renew').length, 0);
  assert.equal(lease.signal.aborted, true);
});

test('a plain call of lock.acquire takes one lease, also if it is repeated', async () => {
  await connected();
  members.on['lock.acquire'] = () => undefined;
  watched(client.call('lock.acquire', { lock: 'a', wait: 60_000 }));
  await settle();
  members.socket.end(1006);
  await time.pass(200);
  const [first, again] = members.asked('lock.acquire').map(({ args }) => args.leaseId);

  assert.ok(first);
  assert.equal(again, first);
});

test('after 1001 the next member is tried at once, also one that a member has named', async () => {
  members.welcome = { ...members.welcome, members: ['http://b:8080'] };
  await connected();
  members.socket.end(1001);
  await time.pass(1);

  assert.equal(members.socket.url, 'ws://b:8080/v1/ws');
  assert.equal(client.state, 'connected');
});

test('members that are gone are tried again with pauses that grow', async () => {
  await connected();
  members.accepts = false;
  members.socket.end(1006);
  await time.pass(60_000);
  const tries = members.sockets.length;
  assert.ok(tries > 12 && tries < 32, `${tries} tries`);

  members.accepts = true;
  await time.pass(5_100);
  assert.equal(client.state, 'connected');
});

test('a member that does not answer is left, and its socket closed later', async () => {
  await connected({}, ['http://a:8080', 'http://b:8080']);
  const [first] = members.sockets;
  members.on.ping = (args, socket) => (socket === first ? undefined : {});
  members.on['lock.get'] = (args, socket) => (socket === first ? undefined : { holders: [] });
  const got = watched(client.locks.get('a'));
  await time.pass(3_700);

  assert.deepEqual(got.value, { holders: [] });
  assert.notEqual(members.socket.url, first.url);
  await time.pass(1_000);
  assert.equal(first.closedWith, 4000);
});

test('a wait that is given up is cancelled, and a late grant released', async () => {
  await connected();
  const acquire = members.on['lock.acquire'];
  members.on['lock.acquire'] = () => undefined;
  const abort = new AbortController();
  const outcome = watched(client.locks.acquire('a', { signal: abort.signal }));
  await settle();
  abort.abort(new Error('enough'));
  await settle();
  const [{ id, args, socket }] = members.asked('lock.acquire');
  assert.deepEqual(members.asked('lock.cancel')[0].args, { lock: 'a', leaseId: args.leaseId });
  assert.equal(outcome.failure.message, 'enough');

  socket.say({ id, ok: true, result: acquire(args) });
  await settle();
  assert.equal(members.asked('lock.release')[0].args.leaseId, args.leaseId);
});

test('only if available: null, when another client has the lock', async () => {
  await connected();
  members.on['lock.acquire'] = () => {
    throw 'held';
  };

  assert.equal(await client.locks.acquire('a', { ifAvailable: true }), null);
  assert.equal(await client.locks.request('a', { ifAvailable: true }, lease => lease), null);
});

test('an acquire goes on under the same id while its outcome is unknown, and under a new one after lost', async () => {
  await connected();
  const acquire = members.on['lock.acquire'];
  const failures = ['unavailable', 'unavailable', 'lost'];
  members.on['lock.acquire'] = args => {
    if (failures.length > 0) {
      throw failures.shift();
    }
    return acquire(args);
  };
  const lease = watched(client.locks.acquire('a', { wait: 10_000 }));
  await time.pass(2_000);

  const ids = members.asked('lock.acquire').map(({ args }) => args.leaseId);
  assert.deepEqual([ids[0] === ids[1], ids[1] === ids[2], ids[2] === ids[3]], [true, true, false]);
  assert.equal(lease.value.leaseId, ids[3]);
});

test('a credential is asked for when a member wants one, and again with the reason after a refusal', async () => {
  members.authenticated = false;
  members.on.auth = ({ token }, socket) => {
    if (token !== 'right') {
      queueMicrotask(() => socket.end(4401));
      throw 'unauthenticated';
    }
    queueMicrotask(() => socket.say({ event: 'welcome', data: members.welcome }));
    return { subject: 'me', scopes: [] };
  };
  const asked = [];
  await connected({
    credential: ({ refused }) => {
      asked.push(refused?.code ?? null);
      return asked.length === 1 ? 'wrong' : 'right';
    },
  });
  await time.pass(1_000);

  assert.deepEqual(asked, [null, 'unauthenticated']);
  assert.equal(client.state, 'connected');
});

test('a credential function may return the refused credential once more, as from a cache', async () => {
  admitFor(60_000);
  const cached = ['old', 'old', 'new'];
  await connected({ credential: () => cached.shift() });
  members.socket.end(4401);
  await time.pass(5_000);
  members.socket.end(4401);
  await time.pass(5_000);

  assert.equal(client.state, 'connected');
  assert.deepEqual(members.asked('auth').map(({ args }) => args.token), ['old', 'old', 'new']);
});

test('a client whose member ends while its user looks for a credential is connecting afterwards', async () => {
  admitFor(60_000);
  let enter;
  await connected({ credential: () => new Promise(resolve => (enter = resolve)) });
  assert.equal(client.state, 'unauthenticated');
  members.accepts = false;
  members.socket.end(1006);
  await settle();
  enter('token');
  await time.pass(3_000);

  assert.equal(client.state, 'connecting');
});

test('a credential is replaced halfway to its expiry', async () => {
  admitFor(60_000);
  let number = 0;
  await connected({ credential: () => `token ${++number}` });
  await time.pass(61_000);

  assert.deepEqual(members.asked('auth').map(({ args }) => args.token), ['token 1', 'token 2', 'token 3']);
  assert.equal(members.sockets.length, 1);
});

test('a watch gets the state, its events, and the state again over a new socket', async () => {
  await connected();
  const seen = [];
  const stop = client.watch(['locks:orders/'], event => seen.push(event));
  await settle();
  const change = lock => members.socket.say({ event: 'lock.changed', data: { lock } });
  change('orders/1');
  change('other');
  members.socket.end(1006);
  await time.pass(200);
  stop();
  change('orders/1');

  assert.deepEqual(seen, ['watching', 'lock.changed', 'watching']);
});

test('a request that is too long is refused here, and does not end the socket', async () => {
  await connected();
  await assert.rejects(client.call('lock.get', { lock: 'é'.repeat(40_000) }), { code: 'too_large' });
  assert.equal(client.state, 'connected');
});

test('times that are not numbers are refused', async () => {
  await connected();
  await assert.rejects(client.locks.acquire('a', { wait: '5000' }), /wait: 5000 \(expected: a number of milliseconds\)/);
  assert.equal(members.asked('lock.acquire').length, 0);
});

test('options that do not exist are refused', async () => {
  await connected();
  await assert.rejects(client.locks.acquire('a', { tll: 5 }), /tll: unknown option \(expected: mode, ttl/);
});

test('close releases leases, gives up waits, and ends all calls', async () => {
  await connected();
  await client.locks.acquire('a');
  members.on['lock.acquire'] = () => undefined;
  const wait = watched(client.locks.acquire('b'));
  await settle();
  await client.close();
  await settle();

  assert.equal(members.asked('lock.release').length, 1);
  assert.equal(members.asked('lock.cancel').length, 1);
  assert.equal(wait.failure.code, 'unavailable');
  assert.equal(members.socket.closedWith, 1000);
  await assert.rejects(client.call('ring.get'), { code: 'unavailable' });
});

test('arguments that are no JSON fail their own call, and no other', async () => {
  client = connect('http://a:8080', { WebSocket: members.WebSocket });
  const metadata = {};
  metadata.self = metadata;
  const bad = watched(client.locks.acquire('a', { metadata }));
  const good = watched(client.locks.acquire('b'));
  await time.pass(100);

  assert.equal(bad.failure.name, 'TypeError');
  assert.equal(good.value.held(), true);
  assert.equal(client.state, 'connected');
});

test('a credential function that throws before the credential expires does no harm', async () => {
  admitFor(60_000);
  let asked = 0;
  await connected({
    credential: () => {
      if (asked++ > 0) {
        throw new Error('signed out');
      }
      return 'token';
    },
  });
  await time.pass(50_000);

  assert.equal(asked, 2);
  assert.equal(client.state, 'connected');
});

test('a credential that comes after the end of the socket is used over the next one', async () => {
  admitFor(60_000);
  let enter;
  let asked = 0;
  await connected({ credential: () => (asked++ === 0 ? 'old' : new Promise(resolve => (enter = resolve))) });
  await time.pass(50_000);
  members.accepts = false;
  members.socket.end(1006);
  await settle();
  enter('new');
  await settle();
  members.accepts = true;
  await time.pass(1_000);

  assert.deepEqual(members.asked('auth').map(({ args }) => args.token), ['old', 'new']);
});

test('a page whose network comes back while the client pauses after a failed login has one socket', async context => {
  const send = page(context);
  members.authenticated = false;
  await connected({
    credential: async () => {
      members.sockets.at(-1).end(1006);
      await settle();
      throw new Error('no network');
    },
  });
  await settle();
  members.authenticated = true;
  send('online');
  await time.pass(10_000);

  assert.equal(client.state, 'connected');
  assert.equal(members.sockets.filter(({ readyState }) => readyState === 1).length, 1);
});

test('a credential function that fails at first is asked again', async () => {
  members.authenticated = false;
  members.on.auth = (args, socket) => {
    queueMicrotask(() => socket.say({ event: 'welcome', data: members.welcome }));
    return { subject: 'me', scopes: [] };
  };
  let asked = 0;
  await connected({
    credential: async () => {
      if (asked++ < 3) {
        throw new Error('no network');
      }
      return 'token';
    },
  });
  assert.equal(client.state, 'connecting');
  await time.pass(5_000);

  assert.equal(asked, 4);
  assert.equal(client.state, 'connected');
});

test('a clock that is ahead does not make the client ask for credentials without a pause', async () => {
  admitFor(-3_600_000);
  let number = 0;
  await connected({ credential: () => (++number > 1_000 ? null : `token ${number}`) });
  await time.pass(60_000);

  assert.ok(number <= 61, `${number} credentials in a minute`);
});

test('nothing is acquired once the client is closing', async () => {
  await connected();
  await client.locks.acquire('a');
  members.on['lock.release'] = () => undefined;
  const closed = client.close();
  const late = watched(client.locks.acquire('b'));
  await time.pass(3_500);
  await closed;

  assert.equal(late.failure?.code, 'unavailable');
  assert.equal(members.asked('lock.acquire').length, 1);
});

test('close releases leases also while the client changes sockets', async () => {
  await connected();
  await client.locks.acquire('a');
  members.socket.end(1006);
  await settle();
  const closed = client.close();
  await time.pass(500);
  await closed;

  assert.equal(members.asked('lock.release').length, 1);
});

test('close ends the signals of leases whose work goes on', async () => {
  await connected();
  const lease = await client.locks.acquire('a');
  await client.close();

  assert.equal(lease.signal.aborted, true);
});

test('close leaves no timer behind, which would keep a process alive', async () => {
  await connected();
  await client.locks.request('a', () => {});
  await client.close();

  assert.equal(time.timers.size, 0);
});

test('a client that ends without a credential does not let a member release its leases early', async () => {
  await connected({ credential: 'expired' }, ['http://a:8080', 'http://b:8080']);
  const [first] = members.sockets;
  const lease = await client.locks.acquire('a', { ttl: 600_000 });
  members.authenticated = false;
  members.on.ping = () => undefined;
  members.on['lock.renew'] = () => undefined;
  members.on.auth = (args, socket) => {
    queueMicrotask(() => socket.end(4401));
    throw 'unauthenticated';
  };
  await time.pass(80_000);

  assert.equal(client.state, 'closed');
  assert.equal(lease.held(), true);
  assert.equal(first.closedWith, 4000);
});

test('an address that the page must not use is left out', async () => {
  members.welcome = { ...members.welcome, members: ['http://forbidden:8080'] };
  const { WebSocket } = members;
  await connected({
    WebSocket: class extends WebSocket {
      constructor(url, protocols) {
        if (url.includes('forbidden')) {
          throw new Error('insecure');
        }
        super(url, protocols);
      }
    },
  });
  members.socket.end(1001);
  await time.pass(500);

  assert.equal(client.state, 'connected');
});

test('a wait without end fails if the page may use no address', async () => {
  await connected({
    WebSocket: class {
      constructor() {
        throw new Error('insecure');
      }
    },
  });
  const outcome = watched(client.locks.acquire('a'));
  await time.pass(100);

  assert.equal(client.state, 'closed');
  assert.equal(outcome.failure?.code, 'unavailable');
});

test('a wait ends soon after its signal, also if no member can be told', async () => {
  members.accepts = false;
  await connected();
  const abort = new AbortController();
  const outcome = watched(client.locks.acquire('a', { signal: abort.signal }));
  await time.pass(1_000);
  abort.abort(new Error('enough'));
  await time.pass(2_100);

  assert.equal(outcome.failure?.message, 'enough');
});

test('options that are undefined have their defaults', async () => {
  await connected({ holder: 'me', onClose: 'release' });
  await client.locks.acquire('a', { renew: undefined, onClose: undefined, holder: undefined });
  const [{ args }] = members.asked('lock.acquire');
  await time.pass(11_000);

  assert.deepEqual([args.onClose, args.holder], ['release', 'me']);
  assert.equal(members.asked('lock.renew').length, 1);
});

test('an observer of an election is told no leader of the past, and nothing after its end', async () => {
  await connected();
  const leader = token => ({ holders: [{ holder: `${token}`, token }] });
  members.on['watch.start'] = ({ topics }) => ({ watching: topics, state: { [topics[0]]: leader(1) } });
  members.on['lock.get'] = () => undefined;
  const seen = [];
  const stop = client.election('e').observe(({ token }) => seen.push(token));
  await settle();
  const change = () => members.socket.say({ event: 'lock.changed', data: { lock: 'election/e' } });
  const answer = async (index, token) => {
    members.socket.say({ id: members.asked('lock.get')[index].id, ok: true, result: leader(token) });
    await settle();
  };
  change();
  change();
  await answer(1, 3);
  await answer(0, 2);
  change();
  stop();
  await answer(2, 4);

  assert.deepEqual(seen, [1, 3]);
});

test('a member that refuses all requests is left, although it answers pings', async () => {
  await connected({}, ['http://a:8080', 'http://b:8080']);
  members.on['lock.get'] = () => {
    throw 'unavailable';
  };
  for (let i = 0; i < 4; i++) {
    watched(client.locks.get('a'));
    await time.pass(5_000);
  }

  assert.ok(members.sockets.length > 1);
});

test('close ends requests whose release no member has confirmed', async () => {
  await connected();
  members.on['lock.release'] = () => {
    throw 'unavailable';
  };
  const lease = await client.locks.acquire('a');
  const released = watched(lease.release());
  await time.pass(4_000);
  const closed = client.close();
  await time.pass(3_000);
  await closed;
  await settle();

  assert.equal(released.failure?.code, 'unavailable');
});

test('close closes the socket that was left last, too', async () => {
  await connected({}, ['http://a:8080', 'http://b:8080']);
  const [first] = members.sockets;
  members.on.ping = (args, socket) => (socket === first ? undefined : {});
  while (members.sockets.length < 2) {
    await time.pass(100);
  }
  await client.close();

  assert.equal(first.readyState, 3);
  assert.equal(members.socket.readyState, 3);
});

test('a page whose network is back connects at once', async context => {
  const send = page(context);
  members.accepts = false;
  await connected();
  await time.pass(60_000);
  members.accepts = true;
  send('online');
  await settle();

  assert.equal(client.state, 'connected');
  await time.pass(10_000);
  assert.equal(members.sockets.filter(({ readyState }) => readyState === 1).length, 1);
});

test('addresses that fail with an error and no close are skipped at once, and a short lease survives', async () => {
  members.welcome = { ...members.welcome, members: ['http://b:8080', 'http://c:8080', 'http://d:8080'] };
  members.ttl = 5_000;
  await connected();
  const lease = await client.locks.acquire('a', { ttl: 5_000 });
  members.dead = ['a', 'b', 'c'];
  members.socket.end(1006);
  await time.pass(400);
  assert.equal(client.url, 'ws://d:8080/v1/ws');
  await time.pass(10_000);

  assert.equal(lease.held(), true);
});

test('a close that follows an error counts once, and with its code', async () => {
  await connected({}, ['http://a:8080', 'http://b:8080']);
  const reasons = [];
  client.onState(({ error }) => error && reasons.push(error.message));
  members.socket.onerror({});
  members.socket.end(1013);
  await time.pass(1_000);

  assert.equal(members.sockets.length, 2);
  assert.match(reasons.join(), /^[^,]+code 1013$/);
});

test('in Node, the holder is host and process id unless the user names one', async () => {
  await connected();
  await client.locks.acquire('a');
  await client.locks.acquire('b', { holder: '' });

  const host = process.getBuiltinModule ? hostname() : 'unknown';
  assert.deepEqual(members.asked('lock.acquire').map(({ args }) => args.holder), [`${host}:${process.pid}`, '']);
});

test('in a browser, there is no holder unless the user names one', async () => {
  const node = globalThis.process;
  globalThis.process = undefined;
  try {
    client = connect('http://a:8080', { WebSocket: members.WebSocket });
  } finally {
    globalThis.process = node;
  }
  await client.locks.acquire('a');

  assert.equal('holder' in members.asked('lock.acquire')[0].args, false);
});

test('20,000 waits fit, a wait beyond the bound is refused, and leases are still renewed and released', async () => {
  await connected();
  const lease = await client.locks.acquire('a');
  members.on['lock.acquire'] = () => undefined;
  for (let number = 0; number < 20_000; number++) {
    client.call('lock.acquire', { lock: 'a', leaseId: `${number}`, wait: 60_000 }).catch(() => {});
  }
  await settle();

  assert.equal(members.asked('lock.acquire').length, 1 + 20_000);
  await assert.rejects(client.locks.acquire('b'), { code: 'too_many' });
  await lease.renew();
  await lease.release();
});

test('a plain call of lock.acquire is cancelled if its outcome is unknown and only the client has its id', async () => {
  await connected();
  members.on['lock.acquire'] = ({ lock }) => {
    if (lock !== 'silent') {
      throw lock === 'taken' ? 'held' : 'unavailable';
    }
  };
  const calls = [{ lock: 'refused' }, { lock: 'silent' }, { lock: 'taken' }, { lock: 'own', leaseId: 'mine' }]
    .map(args => watched(client.call('lock.acquire', args)));
  await time.pass(11_000);

  assert.deepEqual(calls.map(({ failure }) => failure.code), ['unavailable', 'unavailable', 'held', 'unavailable']);
  assert.deepEqual(
    members.asked('lock.cancel').map(({ args }) => args),
    members.asked('lock.acquire').slice(0, 2).map(({ args }) => args));
});

test('an acquire is cancelled if its repeat is refused, because the first request may have been granted', async () => {
  await connected();
  members.on['lock.acquire'] = (_, socket) => {
    if (socket !== members.sockets[0]) {
      throw 'too_many';
    }
  };
  const calls = [client.call('lock.acquire', { lock: 'a' }), client.locks.acquire('b')].map(watched);
  await settle();
  members.socket.end(1006);
  await time.pass(200);

  assert.deepEqual(calls.map(({ failure }) => failure.code), ['too_many', 'too_many']);
  assert.deepEqual(members.asked('lock.cancel').map(({ args }) => args.lock), ['a', 'b']);
});

/** Starts work under a lock. Returns its lease, what has become of the request, and a function that ends the work. */
async function working(name, options = {}) {
  const work = {};
  work.outcome = watched(client.locks.request(name, options, lease => new Promise(end => Object.assign(work, { lease, end }))));
  await settle();
  return work;
}

test('close withdraws waits at once, and renews all leases until the work has ended', async () => {
  await connected();
  members.ttl = 1_000;
  const work = await working('a', { ttl: 1_000 });
  const plain = await client.locks.acquire('b', { ttl: 1_000 });
  members.on['lock.acquire'] = () => undefined;
  const wait = watched(client.locks.request('c', () => assert.fail('no work starts')));
  const closed = watched(client.close());
  await settle();
  assert.equal(wait.failure.code, 'unavailable');
  assert.equal(members.asked('lock.cancel').length, 1);
  await time.pass(9_000);
  assert.deepEqual([work.lease.held(), plain.held(), closed, members.asked('lock.release')], [true, true, {}, []]);
  work.end('done');
  await settle();

  assert.deepEqual([work.outcome, closed], [{ value: 'done' }, { value: undefined }]);
  assert.deepEqual(members.asked('lock.release').map(({ args }) => args.lock), ['a', 'b']);
  assert.deepEqual([work.lease.signal.aborted, plain.signal.aborted], [false, true]);
  assert.equal(members.socket.closedWith, 1000);
  assert.equal(time.timers.size, 0);
});

test('close tells work that outlasts it, and leaves its lease to expire unless the work then ends', async () => {
  await connected();
  const deaf = await working('deaf');
  const obedient = await working('obedient');
  obedient.lease.signal.addEventListener('abort', () => setTimeout(obedient.end, 200));
  const closed = watched(client.close());
  await time.pass(9_990);
  assert.equal(deaf.lease.signal.aborted, false);
  await time.pass(20);
  assert.equal(deaf.lease.signal.reason.details.reason, 'closed');
  assert.deepEqual([deaf.lease.held(), deaf.lease.remaining(), members.asked('lock.release')], [false, 0, []]);
  await time.pass(1_000);

  assert.deepEqual(closed, { value: undefined });
  assert.deepEqual(members.asked('lock.release').map(({ args }) => args.lock), ['obedient']);
  assert.equal(members.socket.closedWith, 4000, 'any other code makes the member release the lease');
  assert.equal(time.timers.size, 0);
  deaf.end();
  await settle();
  assert.deepEqual([deaf.outcome.failure.code, obedient.outcome.failure.code], ['lost', 'lost']);
});

test('close that the work itself awaits ends, and releases nothing under that work', async () => {
  await connected();
  const outcome = watched(client.locks.request('a', () => client.close()));
  await time.pass(11_100);

  assert.equal(outcome.failure.code, 'lost');
  assert.deepEqual([members.asked('lock.release'), members.socket.closedWith], [[], 4000]);
});

test('close that the work starts without awaiting it releases the lease after that work', async () => {
  await connected();
  const outcome = watched(client.locks.request('a', async () => {
    void client.close();
    await new Promise(resolve => setTimeout(resolve, 500));
    return members.asked('lock.release').length;
  }));
  await time.pass(500);

  assert.deepEqual([outcome, members.asked('lock.release').length, client.state], [{ value: 0 }, 1, 'closed']);
});

test('close tells a leader at once, and renews its lease until it has stepped down', async () => {
  await connected();
  members.ttl = 1_000;
  let leads;
  const outcome = watched(client.election('e').campaign({ ttl: 1_000 }, lease => {
    leads = lease;
    return new Promise(resolve => lease.signal.addEventListener('abort', () => setTimeout(resolve, 4_000)));
  }));
  await settle();
  const closed = watched(client.close());
  await time.pass(3_990);
  assert.deepEqual([leads.signal.aborted, leads.held(), members.asked('lock.release')], [true, false, []]);
  assert.ok(time.millis - members.asked('lock.renew').at(-1).at < 400);
  await assert.rejects(leads.renew(), { code: 'lost' });
  await time.pass(10);

  assert.deepEqual([closed, outcome.failure.code], [{ value: undefined }, 'lost']);
  assert.deepEqual([members.asked('lock.release').length, members.socket.closedWith], [1, 1000]);
});

test('no work starts under a lease that close has released, however soon after the grant it is called', async () => {
  for (let ticks = 0; ticks < 20; ticks++) {
    await connected();
    let held = true;
    watched(client.locks.request('a', lease => (held = lease.held())));
    for (let tick = 0; tick < ticks; tick++) {
      await null;
    }
    await client.close();
    await settle();

    assert.equal(held, true, `after ${ticks} microtasks`);
  }
});

/** Has the members answer reads of the lock with the tokens that the returned object holds. */
function holding(lock, ...tokens) {
  const held = { tokens };
  const document = () => ({ lock, holders: held.tokens.map(token => ({ holder: `${token}`, token })) });
  const stateOf = topic => (topic.startsWith('locks:') ? { locks: [document()] } : document());
  members.on['lock.get'] = document;
  members.on['watch.start'] = ({ topics }) =>
    ({ watching: topics, state: Object.fromEntries(topics.map(topic => [topic, stateOf(topic)])) });
  return held;
}

test('an observer of an election learns of a leader whose events were lost on an open socket', async () => {
  await connected();
  const held = holding('election/e', 1);
  const seen = [];
  client.election('e').observe(({ token }) => seen.push(token));
  await time.pass(12_000);
  held.tokens = [2];
  await time.pass(5_000);

  assert.deepEqual(seen, [1, 2]);
  assert.equal(members.sockets.length, 1);
});

test('an observer of an election learns of a leader that it could not read after the event', async () => {
  await connected();
  const held = holding('election/e');
  const seen = [];
  client.election('e').observe(leader => seen.push(leader?.token));
  await settle();
  held.tokens = [1];
  members.on['lock.get'] = () => {
    throw 'unavailable';
  };
  members.socket.say({ event: 'lock.changed', data: { lock: 'election/e', token: 1, cause: 'granted' } });
  await time.pass(5_000);

  assert.deepEqual(seen, [undefined, 1]);
});

for (const topic of ['lock:orders/1', 'locks:orders/']) {
  test(`a watch of ${topic} gets the state again if it has missed an event, and only then`, async () => {
    await connected();
    const held = holding('orders/1');
    const seen = [];
    const stop = client.watch([topic], (event, data) => seen.push(data.cause ?? event));
    await settle();
    const change = (cause, token) => members.socket.say({ event: 'lock.changed', data: { lock: 'orders/1', token, cause } });
    change('granted', 1);
    change('expired', 1);
    change('granted', 2);
    held.tokens = [2];
    await time.pass(20_000);
    assert.deepEqual(seen.splice(0), ['watching', 'granted', 'expired', 'granted']);
    held.tokens = []; // As in the state that the listener got last.
    await time.pass(20_000);
    assert.deepEqual(seen, ['watching']);
    stop();
    const reads = members.asked('watch.start').length;
    await time.pass(20_000);

    assert.equal(members.asked('watch.start').length, reads);
  });
}

test('a watch of the ring gets a version that it has missed, also after a read has failed', async () => {
  await connected();
  let version = 1;
  members.on['watch.start'] = ({ topics }) => {
    if (version === null) {
      throw 'unavailable';
    }
    return { watching: topics, state: { ring: { version } } };
  };
  const seen = [];
  client.watch(['ring'], (event, data) => seen.push(`${event} ${(data.state?.ring ?? data).version}`));
  await settle();
  members.socket.say({ event: 'ring.changed', data: { version: ++version } });
  await time.pass(5_000);
  version = null;
  await time.pass(5_000);
  version = 3;
  await time.pass(5_000);

  assert.deepEqual(seen, ['watching 1', 'ring.changed 2', 'watching 3']);
  assert.equal(members.asked('watch.start').length, 4);
});

test('a watcher of the members hears of a lost connection whose event was lost', async () => {
  await connected();
  const list = reachable => ({ version: 1, quorum: true, members: [{ name: 'a', reachable }] });
  let state = { members: list(true) };
  members.on['watch.start'] = ({ topics }) => ({ watching: topics, state });
  const seen = [];
  client.watch(['members'], (event, data) => seen.push(`${event} ${(data.state?.members ?? data).members[0].reachable}`));
  await settle();
  state = { members: list(false) };
  await time.pass(5_000);
  state = { members: list(true) };
  members.socket.say({ event: 'members.changed', data: list(true) });
  await time.pass(5_000);

  assert.deepEqual(seen, ['watching true', 'watching false', 'members.changed true']);
});
