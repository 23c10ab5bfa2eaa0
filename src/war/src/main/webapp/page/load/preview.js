/** The columns and the first entries that a dry run has found in a file. */

import {el} from '../dom.js';
import {highlighted} from '../payload.js';
import {table} from '../table.js';
import {capitalised, number} from '../text.js';
import {badge, panel} from '../ui.js';
import {replacing} from './columns.js';
import {patched} from './options.js';

/** @import {Column} from '../table.js' */
/** @import {Options, Report, Sample} from './upload.js' */

const MAX_CHARACTERS = 600;

/** @type {(report: Report, options: Options, remembered: Options, change: (options: Options) => void) => unknown} */
export function preview({columns: stored, entries, format}, options, remembered, change) {
  const leftOut = Array.isArray(options.leaveOut) ? options.leaveOut : [];
  const columns = [...stored.filter(one => !leftOut.includes(one.name)), ...leftOut.map(name => ({name, kind: 'left out', empty: 0, example: ''}))];
  /** @param {{name: string}} column */
  function tick({name}) {
    const checked = leftOut.includes(name);
    const names = checked ? leftOut.filter(other => other !== name) : [...leftOut, name];
    const onchange = () => change(patched({...options, leaveOut: false}, {leaveOut: names.length > 0 && names, ...(name === options.keyField && replacing({keyField: ''}))}));
    // The node leaves such a column out of every file.
    const isFixed = [remembered.leaveOut].flat().includes(name);
    return el('input', {type: 'checkbox', checked, onchange, disabled: isFixed || format === 'cloudevents', 'aria-label': `Leave out ${name}`, 'data-key': `${name}=${checked}`});
  }
  /** @type {(head: string, name: 'id' | 'key') => Column<Sample>[]} */
  const ifAny = (head, name) => (entries.some(one => one[name]) ? [[head, one => one[name], 'text']] : []);
  const kinds = table(columns, {
    label: 'Columns',
    stacked: true,
    columns: [
      ['Column', one => one.name, 'text'],
      ['Kind', ({kind}) => (kind === 'mixed' ? badge('warning', 'Mixed', 'Its cells are of several kinds') : capitalised(kind))],
      ['Empty cells', one => (leftOut.includes(one.name) ? '' : number(one.empty)), 'number'],
      ['Example', one => el('code', {}, one.example), 'text'],
      ['Leave out', tick],
    ],
  });
  const first = table(entries, {
    label: 'First entries',
    stacked: true,
    columns: [
      ['Place', one => `Line ${number(one.line)}`],
      // An ID that is computed from the whole row tells the reader nothing.
      ...(options.rowIds && !options.idField ? [] : ifAny('ID', 'id')),
      ...ifAny('Key', 'key'),
      ['Payload', ({json, text}) => el('code', {}, json === undefined ? text?.slice(0, MAX_CHARACTERS) : highlighted(json.slice(0, MAX_CHARACTERS))), 'fill'],
    ],
  });
  return [columns.length > 0 && panel({title: 'Columns'}, kinds), entries.length > 0 && panel({title: 'First entries', description: 'As they would be stored'}, first)];
}
