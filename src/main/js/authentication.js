/** Gets the credential from the application, presents it, renews it, and knows when to give it up [A1 to A3]. */

import { CarabinerError, unavailable } from './base.js';
import { CredentialRefusals } from './refusals.js';

/**
 * @typedef {object} AuthenticationUser
 * @property {() => boolean} isUp whether the present member has welcomed the client
 * @property {() => boolean} wasUp whether any member has
 * @property {(answer: import('./link.js').Identity) => void} identified
 * @property {(state: import('./client.js').State, reason?: CarabinerError | null) => void} enter
 * @property {(reason: string) => void} leave the socket is of no use
 * @property {(failure: CarabinerError) => void} failed the client has no credential left
 */

export class Authentication {
  #source;
  #dialer;
  #calls;
  #clock;
  #alarms;
  #user;
  /** @type {string | null} The one that the client presents. */
  #credential = null;
  #isAsking = false;
  /** @type {CarabinerError | null} */
  #refusal = null;
  /** @type {string | null} */
  #refusedCredential = null;
  #isSocketRefused = false;
  #refusals = new CredentialRefusals();
  #cancelRenewal = () => {};

  /**
   * @param {import('./client.js').ClientOptions['credential']} source
   * @param {{dialer: import('./dialer.js').Dialer, calls: import('./calls.js').Calls}} parts
   * @param {import('./link.js').Timing} timing
   * @param {AuthenticationUser} user
   */
  constructor(source, { dialer, calls }, { clock, alarms }, user) {
    this.#source = source;
    this.#dialer = dialer;
    this.#calls = calls;
    this.#clock = clock;
    this.#alarms = alarms;
    this.#user = user;
  }

  /** @returns {string | null} the one that a member has asked for, unless it was refused */
  get credential() {
    return this.#credential;
  }

  /** @returns {string | null} one to try at another member, without asking the application */
  get credentialAtHand() {
    return typeof this.#source === 'function' ? this.#credential : this.#source ?? null;
  }

  /** Whether the application is looking for a credential. The client does not dial meanwhile. */
  get isAsking() {
    return this.#isAsking;
  }

  /** Why a member has refused the last credential. */
  get refusal() {
    return this.#refusal;
  }

  /** Sends the credential over the present socket. The application may have to ask its user for it. */
  async authenticate() {
    if (this.#isAsking) {
      return;
    }
    const source = this.#source;
    const socket = this.#dialer.socket;
    if (typeof source !== 'function') {
      this.#credential = source ?? null;
    } else if (this.#credential === null) {
      this.#isAsking = true;
      this.#dialer.unlimitWelcome(); // A user may think for longer.
      this.#user.enter('unauthenticated', this.#refusal);
      try {
        this.#credential = await source({ refused: this.#refusal }) ?? null;
      } catch (failure) {
        // Perhaps only the network has failed. The client asks again, with pauses that grow.
        this.#isAsking = false;
        this.#comeBack(`no credential: ${Object(failure).message ?? failure}`);
        return;
      }
      this.#isAsking = false;
      if (this.#credential !== this.#refusedCredential) {
        this.#refusals.forget();
        this.#user.enter('connecting');
      }
    }
    if (this.#credential === null) {
      this.#doWithout();
    } else if (socket === this.#dialer.socket && socket?.readyState === 1) {
      this.#send(socket);
    } else if (this.#dialer.socket === null) {
      this.#dialer.dial();
    }
  }

  welcomed() {
    this.#refusals.forget();
  }

  /** @param {CarabinerError} failure counts only if it concerns the credential [A3] */
  refuse(failure) {
    if (failure.code === 'unauthenticated' || failure.code === 'forbidden') {
      this.#refusal = failure;
      this.#isSocketRefused = true;
      this.#refusedCredential = this.#credential ?? this.#refusedCredential;
      this.#credential = null;
    }
  }

  /** Whether members have refused the credential in this outage. */
  get isRefused() {
    return this.#refusals.tries > 0;
  }

  /**
   * Counts the failed try, and gives up if all members keep refusing the credential.
   *
   * @param {CarabinerError} why the socket has ended
   * @param {number} round how many tries it takes to try each address once
   */
  disconnected(why, round) {
    const wasRefused = this.#isSocketRefused;
    this.#isSocketRefused = false;
    this.#cancelRenewal();
    if (this.#isAsking) {
      return;
    }
    const isFixed = typeof this.#source !== 'function'; // A function may yet find another one.
    const isOver = this.#refusals.givesUpAfter(wasRefused, round, this.#clock.now());
    const isAwaited = !this.#user.wasUp() && !this.#calls.isEmpty; // The credential is probably a mistake.
    if (isFixed && (isOver || (isAwaited && this.#refusals.tries >= round))) {
      this.#user.failed(this.#refusal ?? why);
    } else if (this.isRefused) {
      this.#user.enter('unauthenticated', this.#refusal);
    } else {
      this.#user.enter('connecting', why);
    }
  }

  close() {
    this.#cancelRenewal();
  }

  /** @param {string} reason to leave the socket, if there still is one, and to dial again later */
  #comeBack(reason) {
    if (this.#dialer.socket) {
      this.#user.leave(reason);
    } else {
      this.#user.enter('connecting', unavailable(reason));
      this.#dialer.dialNext(false, false);
    }
  }

  /** A client that was welcomed without a credential may yet find a member that needs none. */
  #doWithout() {
    const failure = this.#refusal ?? new CarabinerError('unauthenticated', 'the members require a credential');
    if (typeof this.#source === 'function' || !this.#user.wasUp()) {
      this.#user.failed(failure);
    } else {
      this.refuse(failure);
      this.#user.leave(failure.message);
    }
  }

  /** @param {WebSocket} socket */
  #send(socket) {
    if (!this.#user.isUp()) {
      this.#dialer.limitWelcome();
    }
    this.#calls.sendAuth(socket, String(this.#credential).trim(), {
      resolve: answer => {
        this.#refusal = null;
        this.#refusedCredential = null;
        this.#isSocketRefused = false;
        this.#refusals.forget();
        this.#user.identified(answer);
        this.#scheduleRenewal(socket, answer.expires);
      },
      reject: failure => this.refuse(failure),
    });
  }

  /**
   * Sends another credential halfway to the expiry of this one, if the application has others [A2].
   *
   * @param {WebSocket} socket
   * @param {string} [expires]
   */
  #scheduleRenewal(socket, expires) {
    const source = this.#source;
    this.#cancelRenewal();
    if (!expires || typeof source !== 'function') {
      return;
    }
    const told = Date.parse(expires) - Date.now();
    const left = told > 1_000 ? told : 60_000; // The member has just accepted it, so the clock here is ahead.
    this.#cancelRenewal = this.#alarms.after(Math.min(left / 2, 2 ** 31), async () => {
      let next = null;
      try {
        next = await source({ refused: null });
      } catch {
        // The application is asked again once the present credential has expired.
      }
      if (next && next !== this.#refusedCredential) {
        this.#credential = next; // For the next socket, if this one has ended meanwhile.
        if (socket === this.#dialer.socket) {
          this.#send(socket);
        }
      }
    });
  }
}
