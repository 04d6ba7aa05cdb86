// The connection to the member that serves this page, and what to say while there is none.

import { connect } from './client.js';
import { at, onSubmit, write } from './dom.js';

/** How long the client may look for the member before the page speaks of it. Most interruptions are shorter. */
const PATIENCE = 1_500;
const CHECK_INTERVAL = 2_500;
const REQUEST_TIMEOUT = 10_000;

/**
 * The page of a member works with this member only: its policy forbids it to speak to others.
 *
 * It also serves one identity only. When its token ends or loses a scope, the page loads itself anew. So nothing that
 * it has read with that token, or is still reading, can reach the next user.
 */
export class Session {
  /** What the member wants from us, or null. Kept in memory only: who reloads the page must enter it again. */
  token = null;
  /** When the state of the connection has changed last. */
  changedAt = Date.now();
  /** The reasons for which the member says it is not ready; null if it says nothing at all. */
  reasons = null;
  /** The result of `cluster.get` from a member that cannot join because the quorum is lost; otherwise null. */
  lostCluster = null;
  #client;
  #listeners = [];
  #asked = null;
  #identity = null;
  /** The identity on the previous connection. Each acceptance of a token makes a new object. */
  #formerIdentity = null;
  #error = null;
  /** Why the page has loaded itself anew, or an empty text. */
  #whyReloaded = history.state ?? '';

  constructor() {
    history.replaceState(null, '');
    this.#client = connect(undefined, { discover: false, credential: why => this.#askForToken(why) });
    this.#client.onState(({ state, error }) => this.#entered(state, error));
    onSubmit(at('login'), () => this.#useToken());
    // A page from the back/forward cache has not heard whether its token was revoked.
    addEventListener('pageshow', ({ persisted }) => persisted && this.token !== null && reload('Enter your token again.'));
    setInterval(() => this.#check(), CHECK_INTERVAL);
    setTimeout(() => this.#check(), PATIENCE);
  }

  get isConnected() {
    return this.#client.state === 'connected';
  }

  get wantsToken() {
    return this.#client.state === 'unauthenticated';
  }

  /** Whether the connection is as it is for so long that people should know. */
  get isSettled() {
    return Date.now() - this.changedAt > PATIENCE;
  }

  /** Whether the member is out of reach. */
  get isCut() {
    return !this.isConnected && !this.wantsToken && this.isSettled;
  }

  /** Whether the member has ended the connection because it was drained or stopped in order. */
  get hasLeft() {
    return this.#error?.message.endsWith('the member is leaving') ?? false;
  }

  /** The name of the member, if it has told it. */
  get member() {
    return this.#client.welcome?.member ?? this.lostCluster?.member ?? null;
  }

  get cluster() {
    return this.#client.welcome?.cluster ?? this.lostCluster?.cluster ?? null;
  }

  /** In whose name the page asks, or null if the member does not care. */
  get subject() {
    return this.#client.identity?.subject ?? null;
  }

  /** Whether the token has the scope `admin`. Without a token, the page leaves that to the member. */
  get isAdmin() {
    return this.#client.identity?.scopes?.includes('admin') ?? true;
  }

  /** The addresses of the other members' pages, as the member gave them at the beginning. */
  get otherPages() {
    return this.#client.welcome?.members ?? [];
  }

  /**
   * The prefixes of names whose locks the token may see, of which none begins with another. One empty prefix stands for
   * all names.
   */
  get readablePrefixes() {
    const scopes = this.#client.identity?.scopes ?? ['admin'];
    const prefixes = scopes.filter(scope => scope.startsWith('lock:read:')).map(scope => scope.slice(10));
    return scopes.includes('admin') || scopes.includes('lock:read') || prefixes.length === 0
      ? ['']
      : [...new Set(prefixes)].filter(one => !prefixes.some(other => other !== one && one.startsWith(other)));
  }

  /** Why nothing new comes, as a sentence. */
  get trouble() {
    if (this.wantsToken) {
      return 'The member requires a token.';
    }
    if (this.#client.state === 'closed') {
      return `The page has given up: ${this.#error?.message}. Reload it.`;
    }
    return `The member ${this.reasons !== null ? 'is not ready' : this.hasLeft ? 'has left' : 'is not responding'}.`;
  }

  call(op, args) {
    return this.#client.call(op, args, { bigint: true });
  }

  /** Calls an operation over HTTP, which needs no welcome. With `args`, it is a POST. */
  async request(path, args) {
    const answer = await fetch(path, {
      method: args ? 'POST' : 'GET',
      headers: {
        ...(args && { 'Content-Type': 'application/json' }),
        ...(this.token && { Authorization: `Bearer ${this.token}` }),
      },
      body: args && JSON.stringify(args),
      signal: AbortSignal.timeout(args ? REQUEST_TIMEOUT : CHECK_INTERVAL),
    });
    const result = await answer.json();
    if (!answer.ok) {
      throw result.error;
    }
    return result;
  }

  watch(topic, listener) {
    return this.#client.watch([topic], listener);
  }

  /** Calls the listener after each change of the connection or the token. */
  onChange(listener) {
    this.#listeners.push(listener);
  }

  #entered(state, error) {
    if (state !== 'connected') {
      this.#formerIdentity = this.#identity;
    }
    this.#error = error;
    this.changedAt = Date.now();
    this.reasons = null;
    this.lostCluster = null;
    if (state !== 'unauthenticated' && this.#asked === null) {
      at('login').hidden = true;
    }
    this.#changed();
  }

  #changed() {
    const { identity, welcome } = this.#client;
    if (this.wantsToken && (identity || welcome)) {
      reload(this.#error ? refusal(this.#error) : '');
    } else if (this.isConnected && identity && identity === this.#formerIdentity) {
      reload(''); // The member no longer asks for a token.
    } else if (this.#identity && !covers(identity, this.#identity)) {
      reload('The subject or the scopes of your token have changed. Enter it again.');
    } else {
      this.#listeners.forEach(listener => listener());
    }
    this.#identity = identity;
  }

  /** The client asks when the member does, after a refusal, and before a token expires. */
  #askForToken({ refused }) {
    write(
      at('refused'),
      refused
        ? refusal(refused)
        : this.isConnected
          ? 'Your token expires soon. Enter a new one, or continue until then.'
          : this.#whyReloaded,
    );
    at('login').hidden = false;
    if (!this.isConnected) {
      at('token').focus(); // Otherwise the user may be typing elsewhere.
    }
    if (this.#asked === null) {
      let answer;
      const promise = new Promise(resolve => (answer = resolve));
      this.#asked = { promise, answer };
    }
    return this.#asked.promise;
  }

  async #useToken() {
    const token = at('token').value.trim();
    if (token === '') {
      write(at('refused'), 'Enter a token.');
      return;
    }
    if (!this.isConnected && this.#identity) {
      write(at('refused'), 'The member cannot check a new token now. Enter it when the page is connected again.');
      return;
    }
    if (this.isConnected) {
      try {
        // The client would not report a refusal here, because its socket goes on with the old token.
        await this.call('auth', { token });
      } catch (failure) {
        write(at('refused'), `${refusal(failure)}${failure.code === 'forbidden' ? '. To use it, reload the page.' : ''}`);
        return;
      }
    }
    this.token = token;
    at('token').value = '';
    at('login').hidden = true;
    const asked = this.#asked;
    this.#asked = null;
    asked?.answer(token);
  }

  /** Asks a member that does not welcome the page whether it runs at all, and what it waits for. */
  async #check() {
    if (this.#client.identity !== this.#identity) {
      this.#changed(); // A new token on an open socket changes no state of the client.
    }
    if (this.isCut && Date.parse(this.#identity?.expires) <= Date.now()) {
      reload('Your token has expired.'); // The member is not there to say so.
    }
    if (!this.isCut || document.hidden) {
      return;
    }
    try {
      const answer = await fetch('health/ready', { signal: AbortSignal.timeout(CHECK_INTERVAL) });
      this.reasons = (await answer.json()).reasons ?? [];
    } catch {
      this.reasons = null;
    }
    const cluster = this.reasons !== null ? await this.request('v1/cluster').catch(() => null) : null;
    this.lostCluster = this.isCut ? cluster : null;
    this.#changed();
  }
}

/** @param {Error} failure */
const refusal = ({ message }) =>
  `The member refuses this token: ${message.replace(/^the connection to \S+ has ended: /, '')}`;

/**
 * Whether an identity may see all that an earlier one could.
 *
 * @param {{subject?: string, scopes?: string[]}} identity
 * @param {{subject?: string, scopes?: string[]}} earlier
 */
const covers = ({ subject, scopes = [] }, earlier) =>
  subject === earlier.subject && (scopes.includes('admin') || (earlier.scopes ?? []).every(one => scopes.includes(one)));

/** @param {string} why for the form of the next page */
function reload(why) {
  document.body.hidden = true; // The member may be slow to serve that page.
  history.replaceState(why, '');
  location.reload();
}
