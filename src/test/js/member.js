/** A member played by the test, and a time that passes only when the test says so. */

import { after, before } from 'node:test';

const real = { setTimeout, clearTimeout, now: performance.now, date: Date.now, setImmediate };

/** Virtual time. `sleep` moves the wall clock alone, as when a machine sleeps. */
export const time = {
  millis: 0,
  slept: 0,
  timers: new Map(),
  nextId: 1,

  /** Lets time pass, and all that follows from it happen in order. */
  async pass(millis) {
    const end = this.millis + millis;
    await settle();
    for (;;) {
      const [id, next] = [...this.timers].sort((one, other) => one[1].at - other[1].at)[0] ?? [];
      if (!next || next.at > end) {
        break;
      }
      this.timers.delete(id);
      this.millis = Math.max(this.millis, next.at);
      next.action();
      await settle();
    }
    this.millis = end;
  },

  sleep(millis) {
    this.slept += millis;
  },
};

/** Lets all promises settle that need no time. */
export async function settle() {
  for (let i = 0; i < 5; i++) {
    await new Promise(resolve => real.setImmediate(resolve));
  }
}

/** What has become of a promise; undefined while it is pending. */
export function watched(promise) {
  const seen = {};
  promise.then(value => (seen.value = value), failure => (seen.failure = failure));
  return seen;
}

/** Plays a page: returns a function that sends it an event. */
export function page(context) {
  const listeners = new Map();
  globalThis.addEventListener = (name, listener) => listeners.set(name, listener);
  globalThis.removeEventListener = name => listeners.delete(name);
  context.after(() => {
    delete globalThis.addEventListener;
    delete globalThis.removeEventListener;
  });
  return name => listeners.get(name)();
}

before(() => {
  globalThis.setTimeout = (action, millis = 0) => {
    time.timers.set(time.nextId, { at: time.millis + Math.max(0, millis), action });
    return time.nextId++;
  };
  globalThis.clearTimeout = id => time.timers.delete(id);
  performance.now = () => time.millis;
  Date.now = () => 1_800_000_000_000 + time.millis + time.slept;
});

after(() => {
  globalThis.setTimeout = real.setTimeout;
  globalThis.clearTimeout = real.clearTimeout;
  performance.now = real.now;
  Date.now = real.date;
});

const WELCOME = { member: 'a', cluster: 'test', voters: ['a'], ttl: { default: 30_000, min: 100, max: 86_400_000 },
  wait: { max: 3_600_000 }, members: [] };

/** Plays the members: accepts each socket, and answers each request as `on` says. */
export class Members {
  /** Every socket that a client has opened, oldest first. */
  sockets = [];
  /** Every request, with its socket. */
  requests = [];
  /** How to answer each operation: a function of the arguments that returns a result, throws a code or a whole
   * error, or returns undefined to stay silent. */
  on = {
    'lock.acquire': ({ lock, leaseId, ttl = 30_000 }) =>
      ({ lock, leaseId, token: ++this.token, mode: 'exclusive', permits: 1, ttl, holder: '', waited: 0 }),
    'lock.renew': ({ lock, leaseId, token, ttl = 30_000 }) => ({ lock, leaseId, token, ttl: this.ttl ?? ttl }),
    'lock.release': ({ lock, leaseId }) => ({ lock, leaseId, released: true }),
    'lock.downgrade': ({ lock, leaseId, token }) => ({ lock, leaseId, token, mode: 'shared' }),
    'lock.cancel': ({ lock, leaseId }) => ({ lock, leaseId, cancelled: true }),
    'watch.start': ({ topics }) => ({ watching: topics, state: {} }),
    ping: args => args ?? {},
  };
  token = 100;
  frame = 65_536;
  authenticated = true;
  welcome = WELCOME;
  /** What the welcome of a host says otherwise. */
  welcomes = {};
  accepts = true;
  /** The hosts that refuse connections as some libraries report it: with `error`, and no `close`. */
  dead = [];
  /** How long the handshake takes, by host. */
  delays = {};

  /** The class to give to the client. */
  get WebSocket() {
    const members = this;
    return class {
      readyState = 0;

      constructor(url, protocols) {
        this.url = url;
        this.protocols = protocols;
        members.sockets.push(this);
        if (members.dead.includes(new URL(url).hostname)) {
          this.readyState = 3;
          queueMicrotask(() => this.onerror?.({}));
        } else if (new URL(url).hostname in members.delays) {
          setTimeout(() => this.readyState === 0 && this.#open(), members.delays[new URL(url).hostname]);
        } else {
          queueMicrotask(() => (members.accepts ? this.#open() : this.end(1006)));
        }
      }

      #open() {
        this.readyState = 1;
        this.say({ event: 'hello', data: { frame: members.frame, ping: 20_000, authenticated: members.authenticated } });
        if (members.authenticated) {
          this.say({ event: 'welcome', data: { ...members.welcome, ...members.welcomes[new URL(this.url).hostname] } });
        }
      }

      say(message) {
        this.onmessage?.({ data: JSON.stringify(message) });
      }

      send(text) {
        const request = { ...JSON.parse(text), socket: this, at: time.millis };
        members.requests.push(request);
        queueMicrotask(() => members.answer(request));
      }

      close(code) {
        this.end(code);
      }

      /** Ends the socket as a member or the network would. */
      end(code) {
        if (this.readyState !== 3) {
          this.readyState = 3;
          this.closedWith = code;
          queueMicrotask(() => this.onclose?.({ code, reason: '' }));
        }
      }
    };
  }

  answer({ id, op, args, socket }) {
    try {
      const result = this.on[op]?.(args, socket);
      if (result !== undefined && socket.readyState === 1) {
        socket.say({ id, ok: true, result });
      }
    } catch (thrown) {
      if (thrown instanceof Error) {
        throw thrown;
      }
      const error = typeof thrown === 'string' ? { code: thrown } : thrown;
      socket.say({ id, ok: false, error: { message: 'because the test says so', details: {}, ...error } });
    }
  }

  /** The requests of one operation. */
  asked(op) {
    return this.requests.filter(request => request.op === op);
  }

  get socket() {
    return this.sockets.at(-1);
  }
}
