/** The columns of a statement's lines. */

import {el} from '../../dom.js';
import {number} from '../../text.js';
import {alignmentOf, figure, headOf} from './figures.js';
import {groupValue} from './query.js';

/** @import {Column} from '../../table.js' */
/** @import {Definition} from './draft.js' */
/** @import {Total} from './query.js' */
/** @typedef {Total & {entries: number, credited?: number}} Line */

const none = () => el('em', {class: 'muted'}, 'None');

/** @type {Column<Pick<Line, 'credited'>>} */
const CREDITED = ['Credited', line => number(line.credited ?? 0), 'number'];

/** @type {(definition: Definition, lines: Pick<Line, 'credited'>[]) => Column<Pick<Line, 'entries' | 'credited' | 'values'>>[]} */
export const figureColumns = ({values = {}}, lines) => [
  ['Entries', line => number(line.entries), 'number'],
  ...(lines.some(line => line.credited) ? [CREDITED] : []),
  ...Object.entries(values).map(
    ([name, how]) => /** @type {Column<Pick<Line, 'values'>>} */ ([headOf(name, how), line => figure(line.values[name], how), alignmentOf(how)]),
  ),
];

/** @type {(definition: Definition, by: string[], lines: Line[], keyCell?: (key: string) => unknown) => Column<Line>[]} */
export const lineColumns = (definition, by, lines, keyCell = key => key) => [
  ['Key', ({key}) => (key ? keyCell(key) : none()), 'text'],
  ...by.filter(name => name !== 'key').map(name => /** @type {Column<Line>} */ ([name, line => groupValue(line, name) ?? none(), 'text'])),
  ...figureColumns(definition, lines),
];
