/** The node's request to confirm a harmful change. */

import {Refusal} from './client.js';
import {notice} from './ui.js';

/** @import {View} from './view.js' */

/**
 * Sends a change. If the node asks for a confirmation, shows its text, and sends the change again once the user agrees.
 * @template T
 * @param {View} view
 * @param {string} verb names the button that agrees
 * @param {string} where
 * @param {(where: string) => Promise<T>} change
 * @returns {Promise<T>}
 */
export async function confirming(view, verb, where, change) {
  try {
    return await change(where);
  } catch (failure) {
    if (!(failure instanceof Refusal) || failure.problem.type !== 'urn:parley:problem:confirmation-required') {
      throw failure;
    }
    await view.confirm(verb, notice('warning', failure.problem.loss));
    return change(`${where}${where.includes('?') ? '&' : '?'}confirm=true`);
  }
}
