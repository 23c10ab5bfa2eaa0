/** The node's advice in the page's terms. The node writes its messages for the command line too, whose options the page does not have. */

import {Refusal} from '../../client.js';

/** @type {[RegExp, string][]} */
const REWORDINGS = [
  [/: parley totals VIEW --derive '(.*)'/g, ', such as $1. Add it under Calculate in the view'],
  [/with --from if/g, 'with a From period if'],
  [/add --from (\S+)/g, 'enter $1 as the From period'],
  [/with from=PERIOD \(--from in the command\)/g, 'with a From period'],
  [/see parley views rejected \S*[^\s.]/g, 'see Rejected in the view'],
  [/ with parley close --partial/g, ' under Periods'],
  [/see parley status/g, 'see Sites'],
  [/ with parley close/g, ' under Periods'],
  [/ from parley correct STREAM --list/g, ' of corrections'],
  [/parley recompute/g, 'a recomputation'],
];

/** @param {string} message of the node */
export const reworded = message => REWORDINGS.reduce((text, [command, words]) => text.replace(command, words), message);

/**
 * @param {unknown} failure of a request
 * @returns {never}
 */
export function rethrowReworded(failure) {
  if (failure instanceof Refusal) {
    failure.message = reworded(failure.message);
  }
  throw failure;
}

/**
 * What a request would leave out, if the node has refused it for that.
 * @type {(failure: unknown) => string | undefined}
 */
export const omissionOf = failure => (failure instanceof Refusal && failure.problem.omission ? reworded(failure.problem.omission) : undefined);
