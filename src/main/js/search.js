/** The round over all addresses, in which a client looks for its own cluster before it follows another one [R6]. */

import { warnOnce } from './trouble.js';

/** An address that has neither welcomed the client nor failed after this time is silent. */
const SEARCH_TIMEOUT = 3_000;

/** @typedef {import('./cluster.js').Welcomed & {socket: WebSocket, hello?: object}} FoundMember */
/**
 * @typedef {object} SearchContext
 * @property {import('./base.js').Clock} clock
 * @property {import('./base.js').Alarms} alarms
 * @property {import('./cluster.js').OwnCluster} cluster
 * @property {(url: string) => WebSocket} open
 * @property {(socket: WebSocket) => void} close
 */

/** Dials all addresses at once. Its sockets carry no request but `auth`. */
export class ClusterSearch {
  #context;
  #first;
  #done;
  /** @type {Set<WebSocket>} Those that have neither brought a welcome nor failed. */
  #pending = new Set();
  /** @type {Map<WebSocket, FoundMember>} */
  #found = new Map();
  #cancelTimeout = () => {};

  /**
   * @param {SearchContext} context
   * @param {FoundMember} first the member of another cluster that is the cause. The caller closes its socket
   * @param {(member: FoundMember | undefined) => void} done gets a member of the own cluster, or else one to follow
   */
  constructor(context, first, done) {
    this.#context = context;
    this.#first = first;
    this.#done = done;
    this.#found.set(first.socket, first);
    first.socket.onmessage = ({ data }) => this.#hear(first.socket, data, () => {});
  }

  /**
   * @param {string[]} urls
   * @param {string | null} credential without one, a member that asks for it stays silent
   */
  start(urls, credential) {
    this.#cancelTimeout = this.#context.alarms.after(SEARCH_TIMEOUT, () => this.#decide());
    urls.filter(url => url !== this.#first.url).forEach(url => this.#dial(url, credential));
    this.#decideIfComplete();
  }

  /** Closes the sockets that the search has opened and still has. */
  cancel() {
    this.#cancelTimeout();
    this.#found.delete(this.#first.socket);
    [...this.#pending, ...this.#found.keys()].forEach(socket => this.#drop(socket));
  }

  /**
   * @param {string} url
   * @param {string | null} credential
   */
  #dial(url, credential) {
    /** @type {WebSocket} */
    let socket;
    try {
      socket = this.#context.open(url);
    } catch {
      return; // The rules of the page forbid this address.
    }
    /** @type {object | undefined} */
    let hello;
    this.#pending.add(socket);
    socket.onclose = socket.onerror = () => this.#failed(socket);
    socket.onmessage = ({ data: text }) => this.#hear(socket, text, (event, data) => {
      if (event === 'hello') {
        hello = data;
        if (data.authenticated === false && credential !== null) {
          socket.send(JSON.stringify({ id: 0, op: 'auth', args: { token: String(credential).trim() } }));
        }
      } else if (event === 'welcome' && this.#pending.delete(socket)) {
        this.#welcomed({ url, socket, hello, welcome: data });
      }
    });
  }

  /**
   * @param {WebSocket} socket
   * @param {string} text
   * @param {(event: string | undefined, data: any) => void} onEvent
   */
  #hear(socket, text, onEvent) {
    let event, data;
    try {
      ({ event, data = {} } = JSON.parse(text));
    } catch {
      this.#failed(socket);
      return;
    }
    const member = this.#found.get(socket);
    if (!member) {
      onEvent(event, data);
    } else if (event === 'members') {
      member.welcome.members = data.members; // After a restart, members join while the search goes on.
    }
  }

  /** @param {FoundMember} member */
  #welcomed(member) {
    const { cluster, clock } = this.#context;
    if (cluster.matches(member.welcome)) {
      this.#end(member);
    } else {
      warnOnce(cluster.foundOther(member, clock.now()));
      this.#found.set(member.socket, member);
      this.#decideIfComplete();
    }
  }

  /** @param {WebSocket} socket */
  #failed(socket) {
    if (this.#pending.has(socket) || this.#found.has(socket)) {
      this.#drop(socket);
      this.#decideIfComplete();
    }
  }

  #decideIfComplete() {
    if (this.#pending.size === 0) {
      this.#decide();
    }
  }

  #decide() {
    const { cluster, clock } = this.#context;
    this.#end(cluster.choose([...this.#found.values()], clock.now(), this.#pending.size > 0));
  }

  /** @param {FoundMember | undefined} member */
  #end(member) {
    if (member) {
      this.#found.delete(member.socket);
    }
    this.cancel();
    this.#done(member);
  }

  /** @param {WebSocket} socket */
  #drop(socket) {
    this.#pending.delete(socket);
    this.#found.delete(socket);
    socket.onmessage = null;
    this.#context.close(socket);
  }
}
