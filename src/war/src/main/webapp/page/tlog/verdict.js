/** The parts that the reports of all verifiers share. */

import {el} from '../dom.js';
import {Unsupported} from '../proof.js';
import {count, number} from '../text.js';
import {badge, facts, hint, notice, timestamp} from '../ui.js';
import {messageOf} from '../view.js';
import {labelOf} from './note.js';

/** @import {Progress} from '../statement/file.js' */
/** @import {Tone} from '../ui.js' */
/** @import {Signers} from './policy.js' */
/** @import {Proved} from './receipt.js' */

/** A long check lets the browser draw, and handle input, this often. */
const SLICE_MILLIS = 50;

/** @type {(tone: Tone, title: string, ...sentences: unknown[]) => HTMLElement} */
export const verdict = (tone, title, ...sentences) => notice(tone, el('strong', {}, title), sentences.filter(Boolean).map(text => el('p', {}, text)));

/** @type {(title: string, ...content: unknown[]) => HTMLElement} */
export const section = (title, ...content) => el('section', {'data-key': title}, el('h3', {}, title), content);

/** @type {(draw: (content: unknown) => unknown, signal: AbortSignal) => Progress} shows how far a check is, and ends it on the signal */
export function paced(draw, signal) {
  let paused = performance.now();
  return async (done, all) => {
    signal.throwIfAborted();
    // A hidden tab delays its timers, and has nothing to draw.
    if (performance.now() - paused > SLICE_MILLIS && !document.hidden) {
      draw(verdict('neutral', 'Verifying…', `${number(done)} of ${count(all, 'entry', 'entries')}`));
      await new Promise(resolve => setTimeout(resolve));
      paused = performance.now();
    }
  };
}

/** @param {unknown} failure of a check */
export const failed = failure => (failure instanceof Unsupported ? verdict('warning', 'Not checked', failure.message) : verdict('bad', 'Verification failed', messageOf(failure)));

/** @param {Proved} proved */
export const signatures = ({signers}) => section('Signatures', facts({Key: el('code', {}, labelOf(signers.key))}), witnessList(signers));

/** @param {Signers} signers */
export function witnessList({witnesses, unchecked}) {
  const items = [
    ...witnesses.map(({name, seconds}) => [badge('good', 'Cosigned'), ` ${name} at `, timeOf(seconds)]),
    ...unchecked.map(name => [badge('neutral', 'Not checked'), ` ${name}: its key is not in the policy`]),
  ];
  return items.length > 0 ? el('ul', {}, items.map(item => el('li', {}, item))) : hint('No witness has cosigned it.');
}

/** @param {bigint} seconds may be beyond the range of dates */
function timeOf(seconds) {
  const time = new Date(Number(seconds) * 1000).toJSON();
  return time ? timestamp(time) : `second ${seconds}`;
}
