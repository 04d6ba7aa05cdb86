/** What differs between the WebSockets of runtimes and libraries. */

/** The close code of a socket whose client goes on over another one. */
export const MOVED = 4000;

/** How long a closed socket may keep Node running, so that its last messages arrive. */
const CLOSE_FRAME_TIMEOUT = 1_000;
const UNREF = Symbol.for('nodejs.unref');

/**
 * @param {WebSocket & {[UNREF]?: () => void}} socket may still be connecting
 * @param {number} [code]
 */
export function closeSocket(socket, code = 1000) {
  try {
    socket.close(code);
  } catch {
    socket.onopen = () => socket.close(code); // Some libraries close only an open socket.
  }
  if (socket[UNREF]) {
    // Node's socket waits for the member's close frame without a limit, and offers no way to abort.
    Object(setTimeout(() => socket[UNREF]?.(), CLOSE_FRAME_TIMEOUT)).unref?.();
  }
}
