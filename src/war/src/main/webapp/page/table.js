/** Renders an array as a table whose rows can expand or be links, and whose columns can be sorted. */

import {el} from './dom.js';

/** @typedef {{direction?: 'ascending' | 'descending', sort: () => void}} Order `direction` if the rows are sorted by this column */

/**
 * A column's head, cell and classes: `number` aligns right, `fill` takes the spare width, `clip`
 * keeps to one line, and `optional` is hidden on narrow screens.
 * @template T
 * @typedef {[head: string, cell: (item: T) => unknown, classes?: string, order?: Order]} Column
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
 * @param {{label: string, columns: Column<T>[], key?: (item: T) => string, details?: Details<T>, link?: (item: T) => string, stacked?: boolean}} options
 *     `link` gives the address that a row leads to, and `stacked` turns each row into a card on narrow screens
 * @returns {HTMLElement}
 */
export function table(items, {label, columns, key, details, link, stacked}) {
  /**
   * The button or link serves keyboards. A click anywhere in the row does the same.
   * @type {(item: T, open: boolean | undefined, content: unknown) => unknown}
   */
  function first(item, open, content) {
    if (details) {
      return el('button', {type: 'button', class: 'expander', 'aria-expanded': String(open)}, content);
    }
    return link ? el('a', {href: link(item)}, content) : content;
  }

  /** @param {T} item */
  function rows(item) {
    const id = key?.(item);
    const open = id !== undefined && details?.open.has(id);
    const cells = columns.map(([head, cell, classes], i) => el('td', {class: classes, 'data-label': head}, i === 0 ? first(item, open, cell(item)) : cell(item)));
    const behaviour = details ? {class: 'expandable', onclick: () => details.toggle(item)} : link && {class: 'linked', onclick: follow};
    return [
      el('tr', {'data-key': id, ...behaviour}, cells),
      open && el('tr', {'data-key': `\n${id}`, class: 'details'}, el('td', {colspan: columns.length}, details?.content(item))),
    ];
  }

  return el(
    'div',
    {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': label, 'data-key': label},
    el(
      'table',
      {class: stacked && 'stacked'},
      el('thead', {}, el('tr', {}, columns.map(header))),
      el('tbody', {}, items.map(rows)),
    ),
  );
}

/** @type {(column: Column<never>) => HTMLElement} */
const header = ([head, , classes, order]) =>
  el('th', {scope: 'col', class: classes, 'aria-sort': order?.direction}, order ? el('button', {type: 'button', class: 'sorter', onclick: order.sort}, head) : head);

/**
 * Follows a row's link, unless the user is selecting a figure to copy it.
 * @param {{target: HTMLElement, currentTarget: HTMLElement}} event
 */
function follow({target, currentTarget}) {
  if (!target.closest('a') && !String(getSelection())) {
    currentTarget.querySelector('a')?.click();
  }
}
