/** The columns of a statement's lines. */

import {el} from '../../dom.js';
import {number} from '../../text.js';
import {alignmentOf, figure, headOf} from './figures.js';
import {groupValue} from './query.js';

/** @import {Column} from '../../table.js' */
/** @import {Definition} from './draft.js' */
/** @import {Total} from './query.js' */
/** @typedef {Total & {entries: number}} Line */

const none = () => el('em', {class: 'muted'}, 'None');

/** @type {(definition: Definition) => Column<Pick<Line, 'entries' | 'values'>>[]} */
export const figureColumns = ({values = {}}) => [
  ['Entries', line => number(line.entries), 'number'],
  ...Object.entries(values).map(
    ([name, how]) => /** @type {Column<Pick<Line, 'values'>>} */ ([headOf(name, how), line => figure(line.values[name], how), alignmentOf(how)]),
  ),
];

/** @type {(definition: Definition, by: string[], keyCell?: (key: string) => unknown) => Column<Line>[]} */
export const lineColumns = (definition, by, keyCell = key => key) => [
  ['Key', ({key}) => (key ? keyCell(key) : none()), 'text'],
  ...by.filter(name => name !== 'key').map(name => /** @type {Column<Line>} */ ([name, line => groupValue(line, name) ?? none(), 'text'])),
  ...figureColumns(definition),
];
