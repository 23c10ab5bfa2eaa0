/** The state of the archive, as one node sees it. */

import {el} from '../dom.js';
import {capitalised, count, number, size} from '../text.js';
import {badge, facts, notice, panel, timestamp} from '../ui.js';

/** @import {Tone} from '../ui.js' */
/** @typedef {{entries: number, bytes: number}} Totals */
/** @typedef {Totals & {url: string, state: string, problem?: string, failingSince?: string, pendingErasures: number}} Archive */

/** @type {Record<string, {tone: Tone, effect?: string}>} */
const STATES = {
  checking: {tone: 'neutral'},
  ok: {tone: 'good'},
  slow: {tone: 'warning', effect: 'Reads of archived entries are slow. Writes go on.'},
  failing: {tone: 'warning', effect: 'Old entries stay on this node. Reads and writes go on.'},
  unavailable: {tone: 'bad', effect: 'Archived entries cannot be read. Writes go on.'},
};

/** @param {Totals} totals */
export const totalsText = ({entries, bytes}) => `${count(entries, 'entry', 'entries')} (${size(bytes)})`;

/** @param {Archive} archive */
export function archivePanel(archive) {
  const {url, state, problem, failingSince, pendingErasures} = archive;
  const {tone, effect} = STATES[state];
  return panel(
    {title: 'Archive', description: 'Old entries, shared by all nodes', tools: badge(tone, state === 'ok' ? 'Available' : capitalised(state))},
    el(
      'div',
      {class: 'form'},
      problem && notice(tone, el('strong', {}, effect), el('p', {}, problem)),
      facts({
        Location: el('code', {}, url),
        Archived: totalsText(archive),
        'Pending erasures': pendingErasures > 0 ? number(pendingErasures) : undefined,
        'Failing since': failingSince && timestamp(failingSince),
      }),
    ),
  );
}

/**
 * Marks a stream's totals while they may count archived entries twice.
 * @param {{warnings?: string[]}} stream
 */
export const totalsWarning = ({warnings = []}) => warnings.length > 0 && [' ', badge('warning', 'May be too high', warnings.join(' '))];
