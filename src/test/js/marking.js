/** Takes part in the group `work` with the given client, and marks each partition that it runs with a file. */

import { unlinkSync, writeFileSync } from 'node:fs';

const [client, url, markers] = process.argv.slice(2);
const { connect } = await import(client);

await connect(url).locks.partitions('work', 12, {
  start(partition) {
    try {
      writeFileSync(`${markers}/${partition}`, 'script', { flag: 'wx' });
    } catch {
      console.log('overlap');
    }
  },
  stop: partition => unlinkSync(`${markers}/${partition}`),
}).ready();
console.log('ready');
