/** The corrections of some streams, newest first. */

import {Refusal, call, exact, path} from '../client.js';
import {el} from '../dom.js';
import {COLUMNS, abbreviated, absenceOf, details, rowOf} from '../entry.js';
import {List} from '../list.js';
import {table} from '../table.js';
import {empty, heading, notice, panel} from '../ui.js';
import {correctionBadge} from './changes.js';

/** @import {Entry, Row} from '../entry.js' */
/** @import {View} from '../view.js' */

const POLL_MILLIS = 5000;

/**
 * @param {View} view
 * @param {URLSearchParams} query a search of the Streams tab, of which only the first pattern counts
 */
export function correctionList(view, query) {
  const pattern = query.get('stream') ?? '**';
  const parameters = [...query].filter(([name]) => name !== 'stream');
  /** @type {List<Entry>} */
  const list = new List(view, path('streams', pattern, 'corrections'), draw, {
    parameters,
    read: async (where, options) => exact(await (await call('GET', where, options)).text()),
    gap: 'This part of the log has no corrections. Older parts may have some.',
  });
  const open = new Set();
  let refusal = '';

  /** @param {Row} row */
  function toggle(row) {
    if (!open.delete(row.path)) {
      open.add(row.path);
    }
    draw();
  }

  function draw() {
    const rows = table(list.items.map(rowOf), {
      label: 'Corrections',
      key: row => row.path,
      details: {open, toggle, content: row => details(view, row, () => list.refresh())},
      columns: [
        COLUMNS.time,
        ['Change', row => row.correction && correctionBadge(row.correction)],
        COLUMNS.stream,
        [COLUMNS.key[0], COLUMNS.key[1], 'optional'],
        ['By', row => abbreviated(row.correction?.by), 'optional'],
        ['Reason', row => absenceOf(row) ?? row.correction?.reason, 'fill'],
      ],
    });
    const scope = [pattern === '**' ? 'All streams' : pattern, ...parameters.map(pair => pair.join(' '))].join(', ');
    view.show(
      heading('Corrections', 'Who has voided or replaced an event, and why', el('a', {href: `#streams?${query}`}, 'Back to the entries')),
      refusal ? notice('bad', refusal) : panel({title: scope}, list.content(rows, empty('No corrections', 'To correct an event, expand its entry and press Correct.'))),
    );
  }

  draw();
  view.every(POLL_MILLIS, async () => {
    try {
      refusal = '';
      await list.load();
    } catch (failure) {
      // A wrong or forbidden pattern is no outage, so it gets no banner.
      if (!(failure instanceof Refusal && [400, 403, 404].includes(failure.status))) {
        throw failure;
      }
      refusal = failure.message;
      draw();
    }
  });
}
