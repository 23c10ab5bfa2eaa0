/** The table of the files that were loaded into a stream, with the buttons that undo or replace a load. */

import {path, send} from '../client.js';
import {el} from '../dom.js';
import {table} from '../table.js';
import {capitalised, count, number} from '../text.js';
import {badge, button, field, footer, hint, input, panel, timestamp} from '../ui.js';
import {messageOf} from '../view.js';
import {wording} from './wording.js';

/** @import {Tone} from '../ui.js' */
/** @import {View} from '../view.js' */
/** @typedef {{load: string, file: string, time: string, entries: number, replaced: number, state: string, supersededBy?: string}} Load */

const MAX_SHOWN = 100;

/** @type {Record<string, Tone>} */
const TONES = {finished: 'good', interrupted: 'warning', undone: 'neutral'};

/** @type {(view: View, stream: string, loads: Load[], onUndone: () => void, supersede?: (load: string) => void) => HTMLElement | false} */
export function historyPanel(view, stream, loads, onUndone, supersede) {
  const words = wording(stream, loads);

  /** @param {Load} load */
  function undo({load, file, entries, replaced}) {
    const content = [
      el('p', {}, `This voids the ${count(entries, 'entry', 'entries')} that ${file} added to ${stream}. Those that a statement has billed are credited. You can load the file again afterwards.`),
      replaced > 0 && el('p', {}, `It does not take back the ${count(replaced, 'replacement')} that the load made.`),
      field('Reason', input('reason', {maxlength: 200}), 'Readers see it with your name.'),
    ];
    view.dialog({title: `Undo ${file}`, verb: 'Undo load', danger: true, content}, async form => {
      const {voided, overlapping, reused, superseded = [], kept = 0, keptBy = []} = await send('POST', path('streams', stream, 'loads', 'undo'), {load, reason: String(form.get('reason')).trim()}).catch(cause => {
        throw new Error(words.of({message: messageOf(cause)}), {cause});
      });
      onUndone();
      const advice = overlapping.length > 0 ? ` Later files may have some of these rows too. To keep those rows, load ${overlapping.map(words.fileOf).join(', ')} again.` : '';
      const rivals = reused > 0 ? ` ${reused} of them used the ID of an old entry. Where both have the same time, a view voids both. Replace the old entry to bring it back.` : '';
      const back = superseded.length > 0 ? ` ${superseded.map(words.fileOf).join(', ')} stays superseded. To bring its rows back, choose that file, and then Replace with this file beside the undone load.` : '';
      const shared = kept > 0 ? ` Kept ${count(kept, 'entry', 'entries')} that other files have too: ${keptBy.map(words.fileOf).join(', ')}.` : '';
      return `Voided ${count(voided, 'entry', 'entries')}.${shared}${advice}${rivals}${back}`;
    });
  }

  /** @param {Load} one */
  const actions = one => [supersede && button('Replace with this file', () => supersede(one.load)), ' ', one.state !== 'undone' && button('Undo', () => undo(one))];

  const rows = table(loads.slice(0, MAX_SHOWN), {
    label: 'Loads',
    key: one => one.load,
    stacked: true,
    columns: [
      ['File', one => one.file, 'fill'],
      ['Loaded', one => timestamp(one.time)],
      ['Entries', one => number(one.entries), 'number'],
      ['Replaced', one => number(one.replaced), 'number'],
      ['State', ({state, supersededBy}) => (supersededBy ? badge('neutral', 'Superseded') : badge(TONES[state] ?? 'neutral', capitalised(state)))],
      ['Actions', one => !one.supersededBy && view.user.may('parley-corrector') && actions(one), 'actions'],
    ],
  });
  const cut = loads.length > MAX_SHOWN && footer(hint(`These are the latest ${MAX_SHOWN} of ${number(loads.length)}.`));
  return loads.length > 0 && panel({title: 'Loads', description: `The files in ${stream}, newest first`}, rows, cut);
}
