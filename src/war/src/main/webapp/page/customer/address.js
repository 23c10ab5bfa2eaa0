/**
 * Reads and changes the address of the customer's page. Its fragment has the parameters `view`, `key`, `site`, `period`,
 * `statement`, `by` and `title`, and `label.NAME` for the label of a field or a value.
 */

import {changed} from '../views/views/query.js';

export const address = () => new URLSearchParams(location.hash.slice(1));

/** @param {Record<string, string | undefined>} changes undefined removes a parameter */
export const addressWith = changes => `#${changed(address(), changes)}`;

/** @param {Record<string, string | undefined>} changes */
export const go = changes => location.assign(addressWith(changes));

/**
 * Moves the token from the address into the history's entry. It survives a reload there, but no printout or screenshot shows it.
 * @param {string} [previous] applies to an address that has none
 * @returns {string | undefined}
 */
export function takeToken(previous) {
  const token = address().get('token') ?? history.state?.token ?? previous;
  history.replaceState({token}, '', addressWith({token: undefined}));
  return token;
}
