/** The JavaScript client as a way in. `ScriptDriver` describes the lines that it reads and writes. */

import { createInterface } from 'node:readline';
import { CarabinerError, connect } from '../../main/js/client.js';

const client = connect(process.env.CARABINER_URL.split(','), { credential: process.env.CARABINER_CREDENTIAL || undefined });
/** @type {Map<string, {cancel: () => void, release?: () => void}>} */
const calls = new Map();

/**
 * @param {number} wait
 * @param {string[]} locks
 */
async function acquire(wait, locks) {
  const say = text => console.log(locks[0], text);
  const controller = new AbortController();
  const call = { cancel: () => controller.abort() };
  calls.set(locks[0], call);
  const work = held => new Promise(resolve => {
    call.release = resolve;
    say('granted');
    held.signal.addEventListener('abort', () => held.signal.reason.code === 'lost' && say('lost'));
  });
  const options = { wait, signal: controller.signal };
  try {
    await (locks.length > 1 ? client.locks.requestAll(locks, options, work) : client.locks.request(locks[0], options, work));
    say('released');
  } catch (error) {
    if (error instanceof CarabinerError) {
      say(`failed ${error.code} ${error.message}`);
    } else {
      say(error.name === 'AbortError' ? 'cancelled' : `failed ${error}`);
    }
  }
}

/**
 * @param {number} ttl
 * @param {string} lock
 */
async function drop(ttl, lock) {
  await client.locks.acquire(lock, { ttl });
  await globalThis.gc({ type: 'major', execution: 'async' }); // In a later task, where no stack refers to the lease.
  console.log(lock, 'dropped');
}

for await (const line of createInterface({ input: process.stdin })) {
  const [verb, first, ...rest] = line.split(' ');
  if (verb === 'acquire') {
    acquire(Number(first), rest);
  } else if (verb === 'drop') {
    drop(Number(first), rest[0]);
  } else {
    calls.get(first)[verb]();
  }
}
process.exit();
