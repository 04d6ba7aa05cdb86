// A long list of which only the rows in sight are elements, so that 10,000 rows cost as little as 20.

import { Items } from './dom.js';

/** Rows above and below that are there before one scrolls to them. */
const AHEAD = 8;

export class Rows {
  /** The items that have a row now. */
  inSight = [];
  #viewport;
  #body;
  #items;
  #all = [];
  #height = 0;

  /**
   * @param viewport scrolls
   * @param body the element in it that gets the rows; its style says in `--row` how high each is
   * @param kind see Items
   */
  constructor(viewport, body, kind) {
    this.#viewport = viewport;
    this.#body = body;
    this.#items = new Items(body, kind);
    viewport.addEventListener('scroll', () => this.#render(), { passive: true });
    new ResizeObserver(() => this.#measure()).observe(viewport);
  }

  show(all) {
    this.#all = all;
    this.#render();
  }

  #measure() {
    this.#height = parseFloat(getComputedStyle(this.#body).getPropertyValue('--row'));
    this.#render();
  }

  #render() {
    if (this.#height > 0) {
      const above = Math.floor(this.#viewport.scrollTop / this.#height) - AHEAD;
      const inSight = Math.ceil(this.#viewport.clientHeight / this.#height) + 2 * AHEAD;
      const first = Math.max(0, Math.min(above, this.#all.length - inSight));
      const shown = this.#all.slice(first, first + inSight);
      this.#body.style.paddingTop = `${first * this.#height}px`;
      this.#body.style.paddingBottom = `${(this.#all.length - first - shown.length) * this.#height}px`;
      this.inSight = shown;
      this.#items.show(shown.map((item, index) => ({ item, index: first + index })));
    }
  }
}
