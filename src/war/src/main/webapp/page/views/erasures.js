/** Whether the erasures are finished everywhere, and who holds them up. */

import {el} from '../dom.js';
import {count, number} from '../text.js';
import {badge, notice, panel, timestamp} from '../ui.js';
import {siteLink} from './sites/status.js';

/** @typedef {{node: string, kind: string, detail: string}} ErasureHold */
/** @typedef {{confirmed: number, unconfirmed: string[]}} Confirmations */
/** @typedef {{time: string, warning: string, warningCode: string}} IncompleteSearch */
/** @typedef {{finished: boolean, unfinished: number, since?: string, overdue: boolean, heldBy: ErasureHold[], sites?: Confirmations, incomplete?: IncompleteSearch[]}} Progress */

const NAMED_SITES = 20;

/** @param {Progress} progress */
export function erasurePanel({unfinished, since, overdue, heldBy}) {
  if (!since) {
    return false;
  }
  /** @param {string} detail */
  const nodes = detail => heldBy.filter(hold => hold.detail === detail).map(hold => hold.node);
  const content = notice(
    overdue ? 'warning' : 'info',
    el('strong', {}, `${count(unfinished, 'erasure')} since `, timestamp(since)),
    [...new Set(heldBy.map(hold => hold.detail))].map(detail => el('p', {}, `${nodes(detail).join(', ')}: ${detail}`)),
  );
  return panel(
    {title: 'Unfinished erasures', description: 'On all nodes and in the archive', tools: overdue ? badge('warning', 'Overdue') : badge('neutral', 'In progress')},
    el('div', {class: 'form'}, content),
  );
}

/** @param {IncompleteSearch[]} searches */
export function incompletePanel(searches) {
  const content = notice(
    'warning',
    el('strong', {}, 'Data may remain'),
    searches.map(one => el('p', {}, timestamp(one.time), `: ${one.warning}.`)),
  );
  return panel({title: 'Incomplete erasures', description: 'What could not be searched'}, el('div', {class: 'form'}, content));
}

/** @param {Confirmations} sites */
export function confirmationPanel({confirmed, unconfirmed}) {
  const all = count(confirmed + unconfirmed.length, 'site');
  const others = unconfirmed.length - NAMED_SITES;
  const content =
    unconfirmed.length === 0
      ? el('p', {}, `${number(confirmed)} of ${all} confirmed every erasure.`)
      : notice(
          'info',
          el('strong', {}, `${number(unconfirmed.length)} of ${all} ${unconfirmed.length === 1 ? 'has' : 'have'} yet to confirm`),
          el('p', {}, unconfirmed.slice(0, NAMED_SITES).map((name, i) => [i > 0 && ', ', siteLink(name)]), others > 0 && ` and ${number(others)} more`),
        );
  return panel(
    {title: 'Erasures at sites', description: 'A site that is offline erases its copies when it returns', tools: el('a', {href: '#sites'}, 'All sites')},
    el('div', {class: 'form'}, content),
  );
}

/** @type {(progress: Progress, time: string) => HTMLElement} */
export function erasureState({finished, since, incomplete = []}, time) {
  if (!finished && (since === undefined || time >= since)) {
    return badge('warning', 'Unfinished');
  }
  // This code stands for all erasures up to its time that are no longer listed.
  const isIncomplete = incomplete.some(one => (one.warningCode === 'erasure-incomplete' ? time <= one.time : time === one.time));
  return isIncomplete ? badge('warning', 'Incomplete') : badge('good', 'Finished');
}
