/** Leaves out the registers in which `parley append` remembers how much of each input it has sent. */

import {get} from '../client.js';

export const BOOKMARKS = 'append/';

/** Sorts after every bookmark, because a stream's name follows the prefix. */
const END = `${BOOKMARKS}~`;

/**
 * Reads a page of registers. A filter that names the bookmarks still finds them.
 * @type {typeof get}
 */
export async function getWithoutBookmarks(where, options) {
  /** @type {{items: {name: string}[], next?: string}} */
  const page = await get(where, options);
  if (new URLSearchParams(where.split('?')[1]).get('prefix')?.startsWith('append')) {
    return page;
  }
  const last = page.items.at(-1)?.name ?? '';
  return {
    items: page.items.filter(({name}) => !isBookmark(name)),
    next: page.next && isBookmark(last) ? afterBookmarks(page.next) : page.next,
  };
}

/** @param {string} name */
const isBookmark = name => name.startsWith(BOOKMARKS) && name < END;

/**
 * The API cannot exclude a prefix, and there may be thousands to skip. This relies on the format in
 * `Cursor.java`: the list's letter and a name, in base64url.
 * @param {string} cursor any cursor of the list
 */
function afterBookmarks(cursor) {
  const [letter] = atob(cursor.slice(0, 2));
  return btoa(letter + END).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}
