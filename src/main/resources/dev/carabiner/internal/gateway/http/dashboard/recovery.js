// The way out of a lost quorum: the command to copy, and the button that does the same.

import { pastable, quote } from './commands.js';
import { at, onSubmit, openDialog, prepareDialog, write } from './dom.js';
import { explain } from './words.js';

/**
 * Takes the command out of `raft.state`. The page shows it apart, with the URL that the member cannot know.
 *
 * @param {string} state
 * @param {string | undefined} survivor
 */
export const withoutCommand = (state, survivor) =>
  survivor === undefined ? state : state.replace(` carabiner cluster --begin-anew ${quote(survivor)}`, '');

export class Recovery {
  #page;
  #survivor = '';
  /** The voter that the open dialog names. The cluster may name another one meanwhile. */
  #confirming = '';

  /** @param {{session: import('./session.js').Session, refresh: () => void}} page */
  constructor(page) {
    this.#page = page;
    prepareDialog(at('anew'));
    at('anew-ask')?.addEventListener('click', () => this.#ask());
    onSubmit(at('anew-form'), () => this.#beginAnew());
  }

  /**
   * @param {string | undefined} survivor the voter to begin anew with, if the cluster waits for that
   * @param {boolean} fresh whether the member has just said so
   */
  show(survivor, fresh) {
    at('recovery')?.toggleAttribute('hidden', survivor === undefined);
    at('anew-ask')?.toggleAttribute('hidden', !fresh || !this.#page.session.isAdmin);
    at('recovery-token')?.toggleAttribute('hidden', this.#page.session.token === null);
    if (survivor !== undefined) {
      this.#survivor = survivor;
      write(at('recovery-command'), pastable(`carabiner cluster --begin-anew ${quote(survivor)}`));
    }
  }

  #ask() {
    this.#confirming = this.#survivor;
    write(at('anew-title'), `Begin anew from ${this.#confirming}?`);
    write(at('anew-result'), '');
    at('anew-go')?.removeAttribute('disabled');
    openDialog(at('anew'));
  }

  async #beginAnew() {
    const member = this.#confirming;
    const reason = /** @type {HTMLInputElement} */ (at('anew-reason')).value;
    at('anew-go')?.setAttribute('disabled', '');
    write(at('anew-result'), `Asking ${member} …`);
    const result = await this.#page.session.request('v1/cluster/begin-anew', { member, reason }).then(
      () => `The cluster has begun anew from ${member}.`,
      failure => {
        if (typeof failure?.code !== 'string' || ['unavailable', 'internal'].includes(failure.code)) {
          return 'The cluster may or may not have begun anew. Close this, and check its state.';
        }
        at('anew-go')?.removeAttribute('disabled');
        return explain(failure);
      },
    );
    write(at('anew-result'), result);
    this.#page.refresh();
  }
}
