/**
 * Clients that each break one rule of the page "WebSocket", and keep the others.
 *
 *     node src/test/js/wrong.mjs RULE=http://127.0.0.1:9090 …
 *
 * Runs all of them at once, each against a conformance kit of its own. Each is the right client with one lie between it
 * and the member, or between it and the kit.
 */
import { carryOut } from './conform.mjs';

/**
 * Sockets that change messages on their way. `out` gets each request, and returns what to send instead; null: nothing.
 * `back` does the same with what the member says.
 */
function changing({ out = message => message, back = message => message, code = given => given }) {
  let count = 0;
  return {
    WebSocket: class extends WebSocket {
      /** Whether an earlier socket has ended. */
      isLater = count++ > 0;
      openedAt = Date.now();

      send(text) {
        const message = out(JSON.parse(text), this);
        if (message) {
          super.send(JSON.stringify(message));
        }
      }

      set onmessage(listener) {
        this.hear = message => listener({ data: JSON.stringify(message) });
        super.onmessage = ({ data }) => {
          const message = back(JSON.parse(data), this);
          if (message) {
            this.hear(message);
          }
        };
      }

      close(given) {
        super.close(code(given));
      }
    },
  };
}

/** Keeps a request from the member, and answers it. */
function swallow({ id, args }, socket) {
  queueMicrotask(() => socket.hear({ id, ok: true, result: { ttl: 10_000, state: {}, ...args } }));
  return null;
}

const pause = millis => new Promise(resolve => setTimeout(resolve, millis));

/** Reports each loss a second late. */
const late = async (what, send) => {
  await pause(what === 'lost' ? 1_000 : 0);
  await send(what);
};

/** What is wrong with each client, as its options for one task. */
const WRONG = {
  C1: () => {
    const ids = [];
    return changing({
      out: message => {
        ids.push(message.id);
        return { ...message, id: 1 };
      },
      back: message => ('id' in message ? { ...message, id: ids.shift() } : message),
    });
  },
  C2: () => {
    let shocked = false;
    return changing({
      back: (message, socket) => {
        if (message.event === 'conform.unknown' && !shocked) {
          shocked = true;
          socket.close(4000);
        }
        return message;
      },
    });
  },
  A1: () =>
    changing({
      out: (message, socket) => {
        if (message.op === 'auth') {
          socket.send('{"id": 0, "op": "ring.get"}');
        }
        return message;
      },
    }),
  A2: kit => {
    let isFirst = true;
    return {
      credential: async ({ refused }) => {
        if (refused === null && !isFirst) {
          throw new Error('there is none in time');
        }
        isFirst = false;
        return (await fetch(`${kit}/credential`)).text();
      },
    };
  },
  A3: () => {
    let token;
    return changing({
      out: (message, { url }) => {
        if (message.op === 'auth' && (token ??= message.args.token) !== message.args.token) {
          for (let i = 0; i < 15; i++) {
            const socket = new WebSocket(url, ['carabiner.v1']);
            socket.onmessage = () => {
              socket.send(JSON.stringify({ ...message, args: { token } }));
              socket.onmessage = () => socket.close();
            };
          }
        }
        return message;
      },
    });
  },
  L1: () => {
    let real;
    return changing({
      out: message => {
        real = message.args?.leaseId ?? real;
        return message.args?.leaseId ? { ...message, args: { ...message.args, leaseId: 'mine' } } : message;
      },
      back: message =>
        message.result?.leaseId ? { ...message, result: { ...message.result, leaseId: real } } : message,
    });
  },
  L2: () => {
    let ttl = 2_000;
    return changing({
      out: message => (message.op === 'lock.acquire' ? { ...message, args: { ...message.args, ttl: ttl++ } } : message),
    });
  },
  L3: () => {
    const seen = new Set();
    return changing({
      out: message => {
        const isRepeat = seen.has(message.args?.leaseId);
        seen.add(message.args?.leaseId);
        return message.op === 'lock.acquire' && isRepeat ? { ...message, args: { ...message.args, wait: 0 } } : message;
      },
    });
  },
  L4: () =>
    changing({ out: (message, socket) => (message.op === 'lock.cancel' ? swallow(message, socket) : message) }),
  L5: () => {
    const released = new Set();
    return changing({
      out: (message, socket) => {
        const isRepeat = message.op === 'lock.release' && released.has(message.args.leaseId);
        if (message.op === 'lock.release') {
          released.add(message.args.leaseId);
        }
        return isRepeat ? swallow(message, socket) : message;
      },
    });
  },
  H1: () => ({ reports: late }),
  H2: () => {
    let last;
    return changing({
      out: (message, socket) => {
        const isFirst = message.op === 'lock.renew' && message.args.leaseId !== last;
        last = isFirst ? message.args.leaseId : last;
        return isFirst ? swallow(message, socket) : message;
      },
    });
  },
  H3: () => changing({ out: (message, socket) => (message.op === 'lock.renew' ? swallow(message, socket) : message) }),
  H4: () => ({ reports: late }),
  H5: () => ({ reports: (what, send) => send(what === 'lost' ? 'released' : what) }),
  H6: () => ({ reports: (what, send) => send(what.replace(/\d+$/, token => Number(token) + 1)) }),
  R1: () => ({ discover: false }),
  R2: () =>
    changing({
      out: (message, socket) =>
        message.op === 'lock.renew' && socket.isLater && Date.now() - socket.openedAt < 700 ? null : message,
    }),
  R3: () => changing({ code: () => 1000 }),
  R4: () =>
    changing({
      out: (message, socket) => (message.op === 'watch.start' && socket.isLater ? swallow(message, socket) : message),
    }),
  R5: () => {
    let reads = 0;
    return changing({ out: message => (message.op === 'watch.start' && reads++ > 0 ? null : message) });
  },

  // These only get a warning.
  hasty: () =>
    changing({
      back: (message, socket) => {
        if (message.error?.code === 'unavailable') {
          socket.close(4000);
        }
        return message;
      },
    }),
  'ignoring-ids': () =>
    changing({
      back: message => (message.event === 'welcome' ? { ...message, data: { ...message.data, clusterId: undefined } } : message),
    }),
  'never-probing': () => changing({ out: message => (message.op === 'cluster.health' ? null : message) }),
  trusting: () =>
    changing({ out: (message, socket) => (message.op === 'cluster.health' ? swallow(message, socket) : message) }),
};

await Promise.all(
  process.argv.slice(2).map(argument => {
    const [rule, kit] = argument.split('=');
    return carryOut(kit, () => WRONG[rule](kit));
  }),
);
process.exit(0);
