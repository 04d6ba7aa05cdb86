/** The dials that go on while the client tries the next address, so that a silent host costs a caller little time. */

/** How long a dial runs alone, as in Happy Eyeballs (RFC 8305). */
const OVERLAP_DELAY = 250;

/** None of these sockets has carried a request. */
export class SlowDials {
  /** @type {Map<WebSocket, {url: string, cancelTimeout: () => void}>} */
  #dials = new Map();
  #alarms;
  #close;
  #cancelTaking = () => {};

  /**
   * @param {import('./base.js').Alarms} alarms
   * @param {(socket: WebSocket) => void} close
   */
  constructor(alarms, close) {
    this.#alarms = alarms;
    this.#close = close;
  }

  /**
   * Takes over a dial that turns out to be slow, and then calls `dialNext`.
   *
   * @param {WebSocket} socket
   * @param {string} url
   * @param {number} timeout when to give the dial up
   * @param {() => void} dialNext
   */
  takeIfSlow(socket, url, timeout, dialNext) {
    this.#cancelTaking = this.#alarms.after(OVERLAP_DELAY, () => {
      this.#dials.set(socket, { url, cancelTimeout: this.#alarms.after(timeout - OVERLAP_DELAY, () => this.#drop(socket)) });
      dialNext();
    });
  }

  /** Cancels `takeIfSlow`, because that dial is over. */
  cancelTaking() {
    this.#cancelTaking();
    this.#cancelTaking = () => {};
  }

  /**
   * Gives a dial back.
   *
   * @param {WebSocket} socket
   * @returns {string | undefined} its URL, if it is one of these
   */
  remove(socket) {
    const dial = this.#dials.get(socket);
    this.#dials.delete(socket);
    dial?.cancelTimeout();
    return dial?.url;
  }

  closeAll() {
    this.cancelTaking();
    this.#dials.forEach((_, socket) => this.#drop(socket));
  }

  /** @param {WebSocket} socket */
  #drop(socket) {
    this.remove(socket);
    this.#close(socket);
  }
}
