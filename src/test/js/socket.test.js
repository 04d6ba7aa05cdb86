/** Tests the client with the WebSocket of the runtime, and with real time. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { connect } from '../../main/js/client.js';

/** @returns {Promise<import('node:net').Server>} a server on a free port, which resets each connection */
async function listening() {
  const server = createServer(socket => socket.resetAndDestroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

test('addresses that refuse connections are skipped without waiting for a timeout', async context => {
  const servers = await Promise.all([listening(), listening(), listening()]);
  const urls = servers.map(server => `http://127.0.0.1:${server.address().port}`);
  const last = servers.pop();
  await Promise.all(servers.map(server => once(server.close(), 'close')));
  context.mock.method(Math, 'random', () => 0); // The client then begins with the first address.
  const client = connect(urls);
  context.after(() => Promise.all([client.close(), last.close()]));

  // Two connect timeouts take 10 s.
  await assert.doesNotReject(once(last, 'connection', { signal: AbortSignal.timeout(8_000) }));
});
