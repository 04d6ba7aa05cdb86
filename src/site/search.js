// mdBook's search splits text only at spaces and hyphens, so it misses "Celery" in "Celery's", and "coldStartGrace" in
// "locks.coldStartGrace". This splits at all punctuation, and indexes the stored pages again when the search opens.

/** @typedef {{ addField(name: string): void, setRef(name: string): void, addDoc(section: object): void }} Index */
/** @typedef {{ fields: string[], ref: string, documentStore: { docs: Record<string, object> } }} StoredIndex */

/**
 * @type {(() => Index) & { tokenizer: { setSeperator(separator: RegExp): void }, Index: { load(stored: StoredIndex): Index } }}
 */
const library = Reflect.get(globalThis, 'elasticlunr');

library.tokenizer.setSeperator(/[^\p{L}\p{N}_]+/u);
library.Index.load = (/** @type {StoredIndex} */ stored) => {
  const index = library();
  stored.fields.forEach(field => index.addField(field));
  index.setRef(stored.ref);
  Object.values(stored.documentStore.docs).forEach(section => index.addDoc(section));
  return index;
};
