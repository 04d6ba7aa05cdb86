/** Calls the entities of EntityClientsIT: node entity-caller.js echo|count URL… */

import assert from 'node:assert/strict';
import { connect } from '../../main/js/client.js';

const [task, ...urls] = process.argv.slice(2);
const client = connect(urls);
let sent = 0;
let running = true;

/** Keeps four numbered messages to one key in flight. */
function count(key) {
  let next = 0;
  return Promise.all([1, 2, 3, 4].map(async () => {
    for (; running; sent++) {
      const number = next++;
      assert.equal(await client.request('numbers', key, number), number);
    }
  }));
}

if (task === 'echo') {
  for (let value = { type: 'Ping' }; sent < 2_000; sent++) {
    value = await client.request('samples', 'key', value, { bigint: true });
  }
} else {
  process.stdin.on('end', () => (running = false)).resume();
  await Promise.all(Array.from({ length: 16 }, (_, number) => count(`node-${number}`)));
}
console.log(`sent ${sent}`);
await client.close();
