// Making and changing elements. Text never becomes markup: strangers choose the names of locks and holders.

import { revealed } from './unseen.js';

export const at = id => document.getElementById(id);

/** An element with these attributes and children. Attributes such as `onclick` are listeners. */
export function make(tag, attributes = {}, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith('on')) {
      made.addEventListener(name.slice(2), value);
    } else if (value !== null && value !== undefined && value !== false) {
      made.setAttribute(name, value === true ? '' : value);
    }
  }
  made.append(...children.map(child => (typeof child === 'string' ? revealed(child, children.length === 1) : child)));
  return made;
}

/** A cell of a table whose rows are no `tr`. */
export const cell = (name, ...children) => make('div', { role: 'cell', class: name }, ...children);

/** Writes a text if it differs. Otherwise a selection in it would go away each second. */
export function write(element, text) {
  if (element.textContent !== text) {
    element.replaceChildren(...(text === '' ? [] : [revealed(String(text), true)]));
  }
}

/** Sets a class or attribute if it differs, for the same reason, and to spare the browser work. */
export function mark(element, name, value) {
  if (value === null || value === false) {
    element.removeAttribute(name);
  } else if (element.getAttribute(name) !== String(value)) {
    element.setAttribute(name, value);
  }
}

/** Makes these elements the children, in this order. Moves none that is in its place already. */
export function arrange(parent, elements) {
  const wanted = new Set(elements);
  for (const child of [...parent.children]) {
    if (!wanted.has(child)) {
      child.remove();
    }
  }
  let next = parent.firstElementChild;
  for (const element of elements) {
    if (element === next) {
      next = next.nextElementSibling;
    } else {
      parent.insertBefore(element, next);
    }
  }
}

/** A list on the page. Each item has one element, which stays as long as the item does, and is updated in place. */
export class Items {
  #parent;
  #kind;
  #shown = new Map();

  /** @param kind `key(item)`; `create(item)`, which returns an object with `element`; `update(made, item, index)` */
  constructor(parent, kind) {
    this.#parent = parent;
    this.#kind = kind;
  }

  show(items) {
    const before = this.#shown;
    this.#shown = new Map();
    items.forEach((item, index) => {
      const key = this.#kind.key(item);
      const made = before.get(key) ?? this.#kind.create(item);
      this.#kind.update(made, item, index);
      this.#shown.set(key, made);
    });
    arrange(
      this.#parent,
      [...this.#shown.values()].map(made => made.element),
    );
  }
}

/** Runs an action on submit. The page sends no form anywhere. */
export function onSubmit(form, action) {
  form.addEventListener('submit', event => {
    event.preventDefault();
    action();
  });
}

export function openDialog(dialog) {
  if (!dialog.open) {
    dialog.showModal();
  }
}

/** Lets a dialog close by its buttons of class `close`, and by a click beside it. The browser adds Escape. */
export function prepareDialog(dialog) {
  dialog.querySelectorAll('.close').forEach(button => button.addEventListener('click', () => dialog.close()));
  dialog.addEventListener('mousedown', event => {
    if (event.target === dialog) {
      dialog.close(); // What lies on the dialog is in its children, so this is the ground behind it.
    }
  });
}
