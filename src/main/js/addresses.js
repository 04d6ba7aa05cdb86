/** The addresses of the members: those that the application gave, and those that members named. */

import { Backoff } from './base.js';

/**
 * The WebSocket URL of a member, from that of its gateway.
 * @param {string | URL} url
 */
function socketUrl(url) {
  let base;
  try {
    base = new URL(url, globalThis.location?.href);
  } catch {
    base = null;
  }
  if (!base || !['http:', 'https:', 'ws:', 'wss:'].includes(base.protocol)) {
    throw new TypeError(`url: ${url} (expected: a URL with http, https, ws or wss)`);
  }
  base.protocol = base.protocol.replace('http', 'ws');
  base.search = '';
  base.hash = '';
  if (!base.pathname.endsWith('/v1/ws')) {
    base.pathname = `${base.pathname.replace(/\/$/, '')}/v1/ws`;
  }
  return base.href;
}

/**
 * @param {string[]} urls that a member has listed
 * @returns {string[]} the WebSocket URLs of those that this runtime can read
 */
export function listedUrls(urls) {
  return urls.flatMap(url => {
    try {
      return [socketUrl(url)];
    } catch {
      return [];
    }
  });
}

/** @param {string} url */
function isLoopback(url) {
  return /^(localhost|\[::1]|127(\.\d+){3})$/.test(new URL(url).hostname);
}

/** Where the members are, and which one comes next. */
export class Addresses {
  #own;
  /** @type {string[]} */
  #learned = [];
  /** @type {string[]} The same, with those that have failed since. */
  #everLearned = [];
  #tried = 0;
  #at;
  #discovers;
  #hasCredential;
  #backoff = new Backoff(200, 5_000);

  /**
   * @param {(string | URL)[]} urls of the gateways that the application gave
   * @param {boolean} discovers whether to use the members that a member names
   * @param {boolean} [hasCredential]
   */
  constructor(urls, discovers, hasCredential = false) {
    if (urls.length === 0) {
      throw new TypeError('urls: none (expected: at least one)');
    }
    this.#own = [...new Set(urls.flatMap(url => String(url).split(/,(?=\s*\w+:\/\/)/)).map(socketUrl))];
    this.#at = Math.floor(Math.random() * this.#own.length);
    this.#discovers = discovers;
    this.#hasCredential = hasCredential;
  }

  get current() {
    return this.#all[this.#at % this.#all.length];
  }

  get given() {
    return [...this.#own];
  }

  get isLearned() {
    return !this.#own.includes(this.current);
  }

  get count() {
    return this.#all.length;
  }

  get hasOthers() {
    return this.#all.length > 1;
  }

  /** Whether the first round has a further address. Later dials do not overlap, which would add load to slow members. */
  get hasUntried() {
    return this.#tried + 1 < this.#all.length;
  }

  get #all() {
    return [...this.#own, ...this.#learned];
  }

  /**
   * Adds the members that a member has named, except those that are unsafe to dial.
   * @param {string[]} urls from `listedUrls`
   */
  learn(urls) {
    if (this.#discovers) {
      const here = this.current;
      // A loopback address means the host of the member. On this one, anything may listen there.
      this.#learned = urls.filter(url => !this.#own.includes(url) && !this.#weakens(url) && (isLoopback(here) || !isLoopback(url)));
      this.moveTo(here);
      this.#everLearned = [...this.#learned];
    }
  }

  /**
   * @param {string} url
   * @returns {boolean} whether it would expose more than the given addresses do
   */
  #weakens(url) {
    return !url.startsWith('wss:') && (this.#own.some(own => own.startsWith('wss:'))
      || (this.#hasCredential && !isLoopback(url) && this.#own.every(isLoopback)));
  }

  /** @returns {string[]} all addresses. The learned ones that have failed are among them again */
  recall() {
    const here = this.current;
    this.#learned = [...this.#everLearned];
    this.moveTo(here);
    return this.#all;
  }

  /** @param {string} url of the socket that the client uses now */
  moveTo(url) {
    if (!this.#all.includes(url)) {
      this.#learned.push(url);
    }
    this.#at = this.#all.indexOf(url);
  }

  /** Forgets the present address. Returns whether there are others. */
  dropCurrent() {
    const here = this.current;
    this.#own = this.#own.filter(url => url !== here);
    this.#learned = this.#learned.filter(url => url !== here);
    return this.#all.length > 0;
  }

  settle() {
    this.#tried = 0;
    this.#backoff.reset();
  }

  /**
   * Moves on to the next member. Returns the pause before it is tried.
   * @param {boolean} sentOn whether the present member has sent the client on
   * @param {boolean} failed whether the present member could not be reached
   */
  moveOn(sentOn, failed) {
    const here = this.current;
    if (failed && this.isLearned) {
      this.#learned = this.#learned.filter(url => url !== here); // It may be out of reach from here.
    } else if (sentOn && this.#tried === 0 && this.#own.length > 2 && !this.isLearned) {
      // If all clients of a member took the next one, a rolling restart would gather all at one member.
      this.#at = (this.#at + 1 + Math.floor(Math.random() * (this.#own.length - 1))) % this.#own.length;
    } else {
      this.#at++;
    }
    this.#at %= this.#all.length;
    if (this.#tried++ < this.#all.length) {
      return sentOn && this.hasOthers ? 0 : Math.random() * 100;
    }
    return this.#backoff.next();
  }
}
