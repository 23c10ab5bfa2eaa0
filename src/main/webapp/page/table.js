import {el} from './dom.js';

/**
 * A column's head, cell and classes: `number` aligns right, `fill` takes the spare width, `clip`
 * keeps to one line, and `optional` is hidden on narrow screens.
 * @template T
 * @typedef {[head: string, cell: (item: T) => unknown, classes?: string]} Column
 */

/**
 * Rows that expand.
 * @template T
 * @typedef {object} Details
 * @property {{has(key: string): boolean}} open
 * @property {(item: T) => unknown} toggle
 * @property {(item: T) => unknown} content
 */

/**
 * @template T
 * @param {T[]} items
 * @param {{label: string, columns: Column<T>[], key?: (item: T) => string, details?: Details<T>, stacked?: boolean}} options
 *     `stacked` turns each row into a card on narrow screens
 * @returns {HTMLElement}
 */
export function table(items, {label, columns, key, details, stacked}) {
  /** @param {T} item */
  function rows(item) {
    const id = key?.(item);
    const open = id !== undefined && details?.open.has(id);
    const cells = columns.map(([head, cell, classes], i) =>
      el(
        'td',
        {class: classes, 'data-label': head},
        // The button serves keyboards; its click reaches the row.
        details && i === 0 ? el('button', {type: 'button', class: 'expander', 'aria-expanded': String(open)}, cell(item)) : cell(item),
      ),
    );
    return [
      el('tr', {'data-key': id, class: details && 'expandable', onclick: details && (() => details.toggle(item))}, cells),
      open && el('tr', {'data-key': `\n${id}`, class: 'details'}, el('td', {colspan: columns.length}, details?.content(item))),
    ];
  }

  return el(
    'div',
    {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': label, 'data-key': label},
    el(
      'table',
      {class: stacked && 'stacked'},
      el('thead', {}, el('tr', {}, columns.map(([head, , classes]) => el('th', {scope: 'col', class: classes}, head)))),
      el('tbody', {}, items.map(rows)),
    ),
  );
}
