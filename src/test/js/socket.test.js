/** Tests the client with the WebSocket of the runtime, and with real time. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { promisify } from 'node:util';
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

/** Welcomes a client, and then responds to nothing, not even to a close frame. */
function welcomeAndFreeze(request, socket) {
  const accept = createHash('sha1').update(`${request.headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`);
  const welcome = JSON.stringify({ event: 'welcome', data: { cluster: 'test' } });
  socket.on('error', () => {}).on('end', () => socket.destroy()).resume();
  socket.write(['HTTP/1.1 101 Switching Protocols', 'Upgrade: websocket', 'Connection: Upgrade',
    'Sec-WebSocket-Protocol: carabiner.v1', `Sec-WebSocket-Accept: ${accept.digest('base64')}`, '', ''].join('\r\n'));
  socket.write(Buffer.from([0x81, welcome.length, ...Buffer.from(welcome)]));
}

test('a script ends after it has left a silent member and closed its client', async context => {
  const server = createHttpServer().on('upgrade', welcomeAndFreeze).listen(0, '127.0.0.1');
  context.after(() => server.close());
  await once(server, 'listening');
  const script = `
    import { connect } from '${import.meta.resolve('../../main/js/client.js')}';
    const client = connect('http://127.0.0.1:${server.address().port}');
    let connections = 0;
    client.onState(({ state }) => state === 'connected' && ++connections === 2 && client.close());`;

  await assert.doesNotReject(promisify(execFile)(process.execPath, ['--input-type=module', '--eval', script], { timeout: 15_000 }));
});
