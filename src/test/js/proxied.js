/**
 * Holds a lock through a proxy, while a rival waits for it at the member. The arguments are the URLs of the proxy and
 * the member, and the holder's options as JSON. Prints `holds`. Its input ends when the test has troubled the proxy.
 * Then it prints what has become of the lease.
 */

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '../../main/js/client.js';

const TTL = 6_000;
const [proxy, member, options] = process.argv.slice(2);
const name = randomUUID();
const rival = connect(member);
const lease = await connect(proxy, { discover: false }).locks.acquire(name, { ttl: TTL, ...JSON.parse(options) });
// On a busy machine, the timer that aborts the signal may be late. `held` reads the clock, and aborts it too.
const granted = rival.locks.acquire(name).then(() => (lease.held() ? 'two holders' : 'told in time'));
while (lease.held() && (await rival.locks.get(name)).waiting === 0) {
  await pause(20);
}
console.log('holds');
await once(process.stdin.resume(), 'end');

// The pause lets the proxy end its old connections. A renewal after it shows that the holder still reaches the member.
const kept = pause(TTL).then(() => lease.renew()).then(() => 'kept', () => granted);
console.log(await Promise.race([granted, kept]));
process.exit(0);
