import {get} from '../client.js';
import {el} from '../dom.js';
import {entryPanel} from '../entries.js';
import {COLUMNS, appendButton} from '../entry.js';
import {count} from '../text.js';
import {empty, heading, notice} from '../ui.js';

/** @import {View} from '../view.js' */
/** @import {Status} from './storage.js' */

/**
 * The whole log, with each entry's origin.
 * @param {View} view
 */
export function log(view) {
  let cut = 0;
  const entries = entryPanel(view, {
    columns: [COLUMNS.time, COLUMNS.origin, COLUMNS.sequence, COLUMNS.payload, COLUMNS.stream, COLUMNS.type, COLUMNS.size],
    none: () => empty(cut > 0 ? 'No entries left' : 'No entries yet', 'Entries that you may read appear here as soon as any node accepts them.'),
    draw,
  });

  function draw() {
    view.show(
      heading('Log', 'Entries from all nodes, newest first', appendButton(view, {stream: 'default'})),
      cut > 0 && notice('info', `${count(cut, 'older entry has', 'older entries have')} expired or moved to the archive. See `, el('a', {href: '#storage'}, 'where each log starts'), '.'),
      entries.render(),
    );
  }

  entries.select(new URLSearchParams());
  view.every(5000, async () => {
    /** @type {Status} */
    const {logs} = await get('retention', {signal: view.signal});
    cut = logs.reduce((sum, one) => sum + one.firstSequence, 0);
    draw();
  });
}
