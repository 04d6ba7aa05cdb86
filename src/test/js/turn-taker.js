/** The Node caller of `src/test/python/campaign.py`, which describes a turn. */

import { appendFileSync, existsSync, mkdirSync, rmdirSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '../../main/js/client.js';

const folder = process.argv[2];
const client = connect(process.env.CARABINER_URL, { credential: process.env.CARABINER_CREDENTIAL });
while (!existsSync(`${folder}/stop`)) {
  await client.locks.request('turns', { ttl: 10_000 }, async lease => {
    mkdirSync(`${folder}/inside`);
    appendFileSync(`${folder}/turns`, `node ${lease.token}\n`);
    await pause(20);
    rmdirSync(`${folder}/inside`);
    if (!lease.held()) {
      throw new Error('the lease was lost');
    }
  });
}
await client.close();
