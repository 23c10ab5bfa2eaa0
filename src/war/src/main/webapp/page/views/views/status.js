/** Shows whether a view is filling, ready or failing at this node, and the warnings about its results. */

import {el} from '../../dom.js';
import {capitalised, count} from '../../text.js';
import {badge, hint, keyed, notice} from '../../ui.js';
import {reworded} from './advice.js';

/** @import {Definition} from './draft.js' */
/** @typedef {{entries: number, duplicates: number, conflicts: number, rejected: number, voided?: number}} Counts */
/** @typedef {Counts & {name: string, definition: Definition, defined: string, state: string, lag: number, progress: number, rebuilding?: number, formulas?: import('./derived.js').StoredFormula[], rules?: number, bytes?: number, problem?: string, definitionConflict?: string, warnings?: string[], earlier?: {until: string, definition: Definition}[]}} Status */

/**
 * Rounded down, so that an unfinished view never shows 100%.
 * @param {{progress: number}} status
 */
const percent = ({progress}) => `${Math.min(99, Math.floor(100 * progress))}%`;

/** @param {Status} status */
export function stateOf(status) {
  const {name, state, progress, rebuilding, problem} = status;
  if (state === 'filling') {
    const bar = el('progress', {value: progress, max: 1, 'aria-label': `Progress of ${name}`});
    // A new view has not measured its progress yet, and 0% would look stuck.
    return el('div', {class: 'gauge'}, badge('info', 'Filling'), bar, progress > 0 && percent(status));
  }
  if (state === 'ready' && rebuilding !== undefined) {
    return badge('good', `Ready, rebuilding ${percent({progress: rebuilding})}`);
  }
  return state === 'ready' ? badge('good', 'Ready') : badge('bad', 'Failing', problem);
}

/**
 * What makes the view's results incomplete or doubtful.
 * @param {Status} status
 * @param {string | false} rejectedAddress false if the results have their own note on what they leave out
 */
export function warnings(status, rejectedAddress) {
  const {state, problem, rejected, conflicts, definitionConflict} = status;
  const left = [rejected > 0 && count(rejected, 'rejected entry', 'rejected entries'), conflicts > 0 && count(conflicts, 'conflict')].filter(Boolean);
  const doubts = (status.warnings ?? []).filter(text => text !== definitionConflict);
  const meanwhile =
    status.rebuilding === undefined
      ? 'Results are partial, and CSV is not available, until it has read the whole log.'
      : 'The changed periods mix the old and the new definition until it has read them again.';
  return [
    state === 'filling' && keyed('/filling', notice('info', el('strong', {}, 'The view is filling'), el('p', {}, meanwhile))),
    state === 'failing' && keyed('/failing', notice('bad', el('strong', {}, 'The view does not advance'), el('p', {}, problem))),
    definitionConflict && keyed('/conflict', notice('warning', el('strong', {}, 'A concurrent change is lost'), el('p', {}, `${capitalised(reworded(definitionConflict))}.`))),
    doubts.length > 0 && keyed('/doubts', notice('warning', el('strong', {}, 'Check the definition'), doubts.map(text => el('p', {}, reworded(text))))),
    left.length > 0 &&
      rejectedAddress &&
      keyed('/rejected', notice('warning', `Totals and searches leave out ${left.join(' and ')}. `, el('a', {href: rejectedAddress}, 'See the reasons'))),
  ];
}

/** @param {Status} [status] */
export const rulesNote = status =>
  status?.rules === 1 &&
  keyed('/rules', hint('This view reads entries by the rules of an earlier release. It takes NULL and empty cells as texts, and its paths lead neither into JSON within a text nor through arrays with *.'));
