/**
 * Finds the value at a path in a payload, as views do from version 2 of the rules of reading on (see rules.js). A path may lead into
 * a string that holds JSON, and `*` stands for every element of an array.
 */

import {memberOf, parseJson, stripped} from './json.js';

/** @import {Numbers} from './json.js' */

/**
 * Exports write these for a cell without a value.
 * @param {unknown} value
 */
export const isBlank = value => value === null || value === '' || value === 'NULL';

/** @type {(value: unknown, numbers?: Numbers) => unknown} the object or array that a string holds, and otherwise the value itself */
export function decoded(value, numbers) {
  try {
    return typeof value === 'string' && /^[[{]/.test(stripped(value)) ? parseJson('text', value, numbers) : value;
  } catch {
    return value;
  }
}

/** @type {(tree: unknown, tokens: string[], numbers?: Numbers) => unknown} null if the value is absent */
export function follow(tree, [token, ...rest], numbers) {
  if (token === undefined) {
    return tree;
  }
  const value = decoded(tree, numbers);
  if (token === '*' && Array.isArray(value)) {
    return value
      .map(element => follow(element, rest, numbers))
      .filter(found => !isBlank(found))
      .flat();
  }
  return follow(memberOf(value, token), rest, numbers);
}
