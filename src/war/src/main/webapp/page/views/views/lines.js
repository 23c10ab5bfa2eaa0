/** The columns of a statement's lines. */

import {el} from '../../dom.js';
import {number} from '../../text.js';
import {footer, hint} from '../../ui.js';
import {aligned, alignmentOf, figure, headOf} from './figures.js';
import {labelOf} from './labels.js';
import {groupValue} from './query.js';

/** @import {Column} from '../../table.js' */
/** @import {Definition} from './draft.js' */
/** @import {Total} from './query.js' */
/** @typedef {Total & {entries: number, credited?: number}} Line */

/** A printed table with more columns may break its numbers, or the paper's edge would cut them off. */
const ROOMY_COLUMNS = 7;

const none = () => el('em', {class: 'muted'}, 'None');

/** @type {Column<Pick<Line, 'credited'>>} */
const CREDITED = ['Credited', line => number(line.credited ?? 0), 'number'];

/** @type {(definition: Definition, lines: Pick<Line, 'credited' | 'values'>[]) => Column<Pick<Line, 'entries' | 'credited' | 'values'>>[]} */
export const figureColumns = (definition, lines) => [
  ['Entries', line => number(line.entries), 'number'],
  ...(lines.some(line => line.credited) ? [CREDITED] : []),
  ...Object.entries(aligned(definition.values, lines)).map(
    ([name, how]) => /** @type {Column<Pick<Line, 'values'>>} */ ([headOf(labelOf(definition, name), how), line => figure(line.values[name], how), alignmentOf(how)]),
  ),
];

/** @type {(definition: Definition, by: string[], lines: Line[], keyCell?: (key: string) => unknown) => Column<Line>[]} */
export const lineColumns = (definition, by, lines, keyCell = key => key) => [
  ['Key', ({key}) => (key ? keyCell(key) : none()), 'text'],
  ...by.filter(name => name !== 'key').map(name => /** @type {Column<Line>} */ ([labelOf(definition, name), line => groupValue(line, name) ?? none(), 'text'])),
  ...figureColumns(definition, lines),
];

/** @param {HTMLElement} rows a table */
export function fitted(rows) {
  rows.classList.toggle('dense', rows.querySelectorAll('th:not(.screen-only)').length > ROOMY_COLUMNS);
  return rows;
}

/** @type {(statement: {definition: Definition, number: number, items: Line[]}, by: string[]) => HTMLElement | false} */
export function lineNotes(statement, by) {
  const {definition, items} = statement;
  const hasUnique = Object.values(definition.values ?? {}).some(how => how.unique !== undefined);
  const unique = by.length > 0 ? 'Unique values are not counted in a split line.' : statement.number > 1 && 'Unique counts only values that no earlier statement of the period has.';
  const credits = items.some(line => line.credited) && 'Credited entries were billed earlier, and have been voided or replaced since. Counts and sums are what is billed minus what is credited.';
  const notes = [credits, hasUnique && unique].filter(Boolean);
  return notes.length > 0 && footer(notes.map(note => hint(String(note))));
}
