/**
 * Runs the tasks of the conformance kit with the JavaScript client.
 *
 *     node src/test/js/conform.mjs http://127.0.0.1:9090 [--fixed]
 *
 * With --fixed, the client has only one credential.
 */
import { connect } from '../../main/js/client.js';

const pause = millis => new Promise(resolve => setTimeout(resolve, millis));

let slept = 0;
const awake = performance.now.bind(performance);
performance.now = () => awake() - slept;

/** Stops this process. The monotonic clock stands still meanwhile, as in a browser whose machine sleeps. */
function sleep(millis) {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis);
  slept += millis;
}

async function hold(client, task, report) {
  let lease;
  try {
    lease = await client.locks.acquire(task.lock, { ttl: task.ttl, wait: task.wait });
  } catch {
    await report('failed');
    return;
  }
  const lost = new Promise(resolve => lease.signal.addEventListener('abort', () => resolve(true)));
  await report(`held?token=${lease.token}`);
  if (task.entity) {
    client.request(task.entity, 'key', 1).catch(() => {});
  }
  if (task.pause) {
    sleep(task.pause);
  }
  if (!lease.held() || (await Promise.race([lost, pause(task.hold)]))) {
    await report('lost');
  } else {
    await report('released');
    await lease.release().catch(() => {});
  }
}

/**
 * Carries out all tasks of a kit.
 *
 * @param optionsFor makes the options of the client for one task. With them, `reports` can change what is reported
 */
export async function carryOut(kit, optionsFor = () => ({})) {
  const send = what => fetch(`${kit}/report/${what}`, { method: 'POST' });
  const credential = async () => (await fetch(`${kit}/credential`)).text();
  for (let answer = await fetch(`${kit}/task`); answer.status === 200; answer = await fetch(`${kit}/task`)) {
    const task = await answer.json();
    const { reports = (what, tell) => tell(what), ...options } = optionsFor();
    const client = connect(kit, { credential, ...options });
    client.watch([`lock:${task.lock}`], () => {});
    await Promise.race([hold(client, task, what => reports(what, send)), pause(task.close ?? 60_000)]);
    await client.close();
  }
}

if (process.argv[1].endsWith('conform.mjs')) {
  const [kit, fixed] = process.argv.slice(2);
  await carryOut(kit, () => (fixed ? { credential: 'conform' } : {}));
  process.exit(0);
}
