/** Opens one socket after another, until a member of the own cluster welcomes the client. */

import { listedUrls } from './addresses.js';
import { unavailable } from './base.js';
import { OwnCluster } from './cluster.js';
import { SlowDials } from './dials.js';
import { FailedDials, isLive } from './health.js';
import { ClusterSearch } from './search.js';
import { closeSocket } from './socket.js';
import { warnOnce } from './trouble.js';

/** The protocol, and those with which a client gets the events `leaving` and `members`. */
const SUBPROTOCOLS = ['carabiner.v1', 'carabiner.leaving', 'carabiner.members'];

/** How long a member may take to accept a socket and to welcome the client. */
const CONNECT_TIMEOUT = 3_000;

/** @typedef {import('./cluster.js').ClusterWelcome & {features?: string[]}} MemberWelcome */

/**
 * @typedef {object} DialerUser what the dialer tells about the present socket
 * @property {(text: string) => void} heard
 * @property {(hello: object) => void} switched the search has made another socket the present one
 * @property {() => void} followed the own cluster is now another one, and all leases are lost
 * @property {(socket: WebSocket, welcome: MemberWelcome) => void} welcomed by a member of the own cluster
 * @property {(code: number, reason: string) => void} closed
 * @property {(reason: string) => void} leave the socket is of no use
 * @property {(failure: import('./base.js').CarabinerError) => void} failed no address is left
 * @property {() => boolean} hasAbandoned whether the client has left a member, and found no other yet
 */

export class Dialer {
  /** @type {WebSocket | null} The present socket, which may still be connecting. */
  #socket = null;
  #addresses;
  #WebSocket;
  #clock;
  #alarms;
  #user;
  #cluster;
  #slowDials;
  /** @type {ClusterSearch | null} The last one. It runs while the present socket leads to another cluster. */
  #search = null;
  #failedDials = new FailedDials();
  /** @type {AbortController | null} The health check that precedes a dial, while it runs. */
  #check = null;
  #isClosed = false;
  #cancelTimeout = () => {};
  #cancelPause = () => {};

  /**
   * @param {import('./addresses.js').Addresses} addresses
   * @param {import('./client.js').ClientOptions['WebSocket']} WebSocket
   * @param {import('./link.js').Timing} timing
   * @param {DialerUser} user
   */
  constructor(addresses, WebSocket, { clock, alarms }, user) {
    this.#addresses = addresses;
    this.#WebSocket = WebSocket ?? globalThis.WebSocket;
    this.#clock = clock;
    this.#alarms = alarms;
    this.#user = user;
    this.#cluster = new OwnCluster(addresses.given);
    this.#slowDials = new SlowDials(alarms, closeSocket);
  }

  get socket() {
    return this.#socket;
  }

  /** @returns {string[]} which addresses have led to other clusters in this outage */
  get warnings() {
    return this.#cluster.warnings;
  }

  /** Dials the present address now, and ends a pause. */
  dial() {
    this.#cancelPause();
    if (this.#isClosed || this.#check) {
      return;
    }
    const url = this.#addresses.current;
    if (this.#failedDials.needsCheck(url, this.#clock.now())) {
      void this.#connectIfLive(url);
    } else {
      this.#connect(url);
    }
  }

  /**
   * Dials the next address, after a pause.
   *
   * @param {boolean} sentOn whether the present member has sent the client on
   * @param {boolean} failed whether it could not be reached
   */
  dialNext(sentOn, failed) {
    if (!this.#isClosed) {
      this.#cancelPause = this.#alarms.after(this.#addresses.moveOn(sentOn, failed), () => this.dial());
    }
  }

  /** Gives the member its time for the welcome, from now. */
  limitWelcome() {
    this.#cancelTimeout();
    this.#cancelTimeout = this.#alarms.after(CONNECT_TIMEOUT, () => this.#user.leave('the member did not welcome the client'));
  }

  /** Waits for the welcome without a limit, until `limitWelcome`. */
  unlimitWelcome() {
    this.#cancelTimeout();
  }

  /**
   * Accepts the member if it is of the own cluster, and otherwise looks for that [R6].
   *
   * @param {WebSocket} socket the present one
   * @param {MemberWelcome} welcome
   * @param {string | null} credential for the other addresses
   */
  heardWelcome(socket, welcome, credential) {
    const cluster = this.#cluster;
    if (cluster.matches(welcome)) {
      this.#accept(socket, welcome);
      return;
    }
    const member = { url: this.#addresses.current, socket, welcome };
    warnOnce(cluster.foundOther(member, this.#clock.now()));
    const urls = this.#addresses.recall();
    if (!cluster.mayFollow) {
      this.#endSearch(socket, undefined); // A search would only add failing dials, after which browsers delay the next ones.
      return;
    }
    this.#cancelTimeout();
    const context = { clock: this.#clock, alarms: this.#alarms, cluster, open: this.#open.bind(this), close: closeSocket };
    this.#search = new ClusterSearch(context, member, found => this.#endSearch(socket, found));
    this.#search.start(urls, credential);
  }

  /** @param {{members?: string[]}} listing */
  learn({ members }) {
    const urls = listedUrls(members ?? []);
    this.#cluster.listed(urls);
    this.#addresses.learn(urls);
  }

  /** Hears the present socket no longer. The caller sees to its close. */
  dropSocket() {
    this.#slowDials.cancelTaking();
    this.#search?.cancel();
    this.#endCheck();
    this.#cancelTimeout();
    this.#socket = null;
  }

  /** @param {number} code for the present socket */
  close(code) {
    const socket = this.#socket;
    this.#isClosed = true;
    this.dropSocket();
    this.#slowDials.closeAll();
    if (socket) {
      closeSocket(socket, code);
    }
  }

  /** @param {string} url */
  async #connectIfLive(url) {
    this.dropSocket(); // A slow dial goes on among the others.
    const check = new AbortController();
    this.#check = check;
    this.#cancelTimeout = this.#alarms.after(CONNECT_TIMEOUT, () => check.abort());
    const live = await isLive(url, check.signal);
    if (this.#check !== check) {
      return;
    }
    this.#endCheck();
    if (live) {
      this.#connect(url);
    } else {
      this.#user.closed(1006, 'it is not live');
    }
  }

  #endCheck() {
    this.#check?.abort();
    this.#check = null;
  }

  /** @param {string} url */
  #connect(url) {
    let socket;
    try {
      socket = this.#open(url);
    } catch (refused) {
      // The rules of the page forbid this address, and will not change.
      if (this.#addresses.dropCurrent()) {
        this.dial();
      } else {
        this.#user.failed(unavailable(`${url}: ${/** @type {Error} */ (refused).message}`));
      }
      return;
    }
    this.#listenTo(socket, url);
    this.limitWelcome();
    // A member that the client has abandoned may be nearer than the healthy ones, and win each race.
    if (this.#addresses.hasUntried && !this.#user.hasAbandoned()) {
      this.#slowDials.takeIfSlow(socket, url, CONNECT_TIMEOUT, () => {
        this.#addresses.moveOn(false, false);
        this.dial();
      });
    }
  }

  /** @param {string} url */
  #open(url) {
    return /** @type {WebSocket} */ (new this.#WebSocket(url, [...SUBPROTOCOLS]));
  }

  /**
   * @param {WebSocket} socket becomes the present one
   * @param {string} url
   */
  #listenTo(socket, url) {
    /** @type {(code: number, reason: string) => void} */
    const closed = (code, reason) => {
      if (socket === this.#socket) {
        this.#failedDials.add(url, this.#clock.now());
        this.#user.closed(code, reason);
      }
    };
    this.#socket = socket;
    socket.onopen = () => this.#failedDials.forget(url);
    socket.onmessage = ({ data }) => this.#hear(socket, data);
    socket.onclose = ({ code, reason }) => closed(code, reason);
    // Some libraries fire no close after a failed connect [R1]. Where one follows, it comes first, and its code counts.
    socket.onerror = () => this.#alarms.after(0, () => closed(1006, 'the connection failed'));
  }

  /**
   * Of overlapping dials, the first that brings a message wins.
   *
   * @param {WebSocket} socket
   * @param {string} text
   */
  #hear(socket, text) {
    const url = this.#slowDials.remove(socket);
    if (url !== undefined) {
      const overtaken = this.#socket;
      this.#socket = socket;
      this.#addresses.moveTo(url);
      this.#cancelPause();
      this.#endCheck();
      this.limitWelcome();
      if (overtaken) {
        closeSocket(overtaken);
      }
    }
    if (socket === this.#socket) {
      this.#slowDials.closeAll();
      this.#user.heard(text);
    }
  }

  /**
   * @param {WebSocket} first the socket that has led to another cluster
   * @param {import('./search.js').FoundMember | undefined} member with which to go on
   */
  #endSearch(first, member) {
    if (!member) {
      this.#user.leave('it leads to another cluster');
      return;
    }
    this.#listenTo(member.socket, member.url);
    if (member.socket !== first) {
      closeSocket(first);
      this.#addresses.moveTo(member.url);
      this.#user.switched(member.hello ?? {});
    }
    if (!this.#cluster.matches(member.welcome)) {
      console.error('%s', this.#cluster.follow(member.welcome));
      this.#user.followed();
    }
    this.#accept(member.socket, member.welcome);
  }

  /**
   * @param {WebSocket} socket
   * @param {MemberWelcome} welcome
   */
  #accept(socket, welcome) {
    this.#cancelTimeout();
    this.#cluster.foundOwn({ url: this.#addresses.current, welcome });
    this.learn(welcome);
    this.#user.welcomed(socket, welcome);
  }
}
