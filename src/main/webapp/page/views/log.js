import {entryPanel} from '../entries.js';
import {COLUMNS, appendButton} from '../entry.js';
import {empty, heading} from '../ui.js';

/** @import {View} from '../view.js' */

/**
 * The whole log, with each entry's origin.
 * @param {View} view
 */
export function log(view) {
  const entries = entryPanel(view, {
    columns: [COLUMNS.time, COLUMNS.origin, COLUMNS.sequence, COLUMNS.payload, COLUMNS.stream, COLUMNS.type, COLUMNS.size],
    none: () => empty('No entries yet', 'Entries that you may read appear here as soon as any node accepts them.'),
    draw,
  });

  function draw() {
    view.show(heading('Log', 'Entries from all nodes, newest first', appendButton(view, {stream: 'default'})), entries.render());
  }

  entries.select(new URLSearchParams());
}
