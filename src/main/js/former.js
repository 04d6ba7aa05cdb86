/** The sockets that the client has left, and that still keep the places of waits or owe answers [R3]. */

import { parseExactly } from './json.js';
import { closeSocket, MOVED } from './socket.js';

/** A member that leaves closes its socket before this time, unless its host has failed. */
const DRAIN_TIMEOUT = 15_000;
/** How long an abandoned member may take to answer the at-most-once calls that it has got. */
const ABANDONED_DRAIN_TIMEOUT = 6_000;
/** How long an abandoned socket stays open after the next one has opened, so that waits keep their places. */
const OVERLAP = 1_000;

export class FormerSockets {
  #calls;
  #alarms;
  #hearAnswer;
  /** @type {WebSocket | null} Open until another socket carries its waits, which its member gives up at the close. */
  #abandoned = null;

  /**
   * @param {import('./calls.js').Calls} calls
   * @param {import('./base.js').Alarms} alarms
   * @param {(answer: import('./answers.js').Answer) => void} hearAnswer
   */
  constructor(calls, alarms, hearAnswer) {
    this.#calls = calls;
    this.#alarms = alarms;
    this.#hearAnswer = hearAnswer;
  }

  /** Whether an abandoned socket has not been replaced yet. */
  get keepsPlaces() {
    return this.#abandoned !== null;
  }

  /** @param {WebSocket} socket of a member that the client leaves */
  abandon(socket) {
    this.#closeUnlessAwaited(this.#abandoned);
    this.#abandoned = socket;
    this.#calls.drainOver(socket);
    if (this.#calls.awaitsAnyOver(socket)) {
      this.#awaitAnswers(socket, ABANDONED_DRAIN_TIMEOUT);
    }
  }

  /**
   * @param {WebSocket} socket of a member that leaves the cluster
   * @param {Set<string>} begun the ids of the requests that it will still answer
   */
  drain(socket, begun) {
    this.#calls.drainOver(socket, begun);
    this.#awaitAnswers(socket, DRAIN_TIMEOUT);
  }

  /** Another socket carries the waits now. */
  replaced() {
    const socket = this.#abandoned;
    this.#abandoned = null;
    if (socket) {
      this.#alarms.after(OVERLAP, () => this.#closeUnlessAwaited(socket));
    }
  }

  /** @param {number} code for the abandoned socket. The alarms close the others */
  close(code) {
    if (this.#abandoned) {
      closeSocket(this.#abandoned, code);
    }
    this.#abandoned = null;
  }

  /** @param {WebSocket | null} socket */
  #closeUnlessAwaited(socket) {
    if (socket && !this.#calls.awaitsAnyOver(socket)) {
      closeSocket(socket, MOVED);
    }
  }

  /**
   * @param {WebSocket} socket
   * @param {number} timeout after which the socket is closed, and the outcome of its requests is unknown
   */
  #awaitAnswers(socket, timeout) {
    const end = () => {
      if (socket !== this.#abandoned) {
        closeSocket(socket, MOVED);
      }
      this.#calls.endDrain(socket);
    };
    socket.onclose = end;
    socket.onmessage = ({ data }) => {
      let message;
      try {
        message = parseExactly(data);
      } catch {
        return; // The client may have left the member for this.
      }
      if (this.#calls.awaitsOver(socket, message?.id)) {
        this.#hearAnswer(message);
      }
    };
    this.#alarms.after(timeout, end);
  }
}
