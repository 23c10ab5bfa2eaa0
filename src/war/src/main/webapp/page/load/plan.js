/** The summary of a dry run: how many rows of a file are new, known or changed, and the Load button. */

import {el} from '../dom.js';
import {table} from '../table.js';
import {count, number} from '../text.js';
import {button, hint} from '../ui.js';
import {isQuestion, isRemark} from './questions.js';
import {totalsOf} from './totals.js';

/** @import {Column} from '../table.js' */
/** @import {Report} from './upload.js' */

const MAX_CHARACTERS = 80;

/**
 * Such as "4 rows: 3 new, 1 known, 0 changed".
 * @param {Report} report
 */
export function countsOf(report) {
  const labels = /** @type {const} */ ({new: 'new', known: 'known', changed: 'changed', repeated: 'repeated', erased: 'erased before', voided: 'voided before'});
  const parts = Object.entries(labels)
    .map(([name, label]) => ({label, rows: report[/** @type {keyof typeof labels} */ (name)]}))
    .filter(({rows}, i) => rows > 0 || i < 3);
  const missing = report.missing ? ` · ${count(report.missing, 'earlier row')} missing` : '';
  return `${count(report.rows, 'row')}${report.compared ? `: ${parts.map(({rows, label}) => `${number(rows)} ${label}`).join(', ')}` : ''}${missing}`;
}

/** @type {(report: Report, stream: string) => {advice: string, canLoad: boolean}} */
function verdictOf(report, stream) {
  const voids = report.superseded ?? 0;
  if (report.problems.length > 0) {
    return {advice: report.problems.some(isQuestion) ? 'Answer the question below first.' : 'This file cannot be loaded as it is.', canLoad: false};
  }
  if (report.compared && report.new + report.changed + voids === 0) {
    return {advice: `There is nothing to add to ${stream}.`, canLoad: false};
  }
  // Any warning may mean a wrong total, such as rows that count twice.
  const warnings = report.warnings.filter(one => !isRemark(one)).length;
  const start = warnings > 0 ? `Read the ${warnings > 1 ? 'warnings' : 'warning'} below before you load into` : 'Ready to load into';
  return {advice: `${start} ${stream}.${voids > 0 ? ` This voids ${count(voids, 'entry', 'entries')} of earlier loads.` : ''}`, canLoad: true};
}

/** @type {(json: string) => Map<string, string>} A row's cells by their columns. */
function cellsOf(json) {
  /** @type {(name: string, value: unknown, context?: {source?: string}) => unknown} A double would lose the last zero of 10.50. */
  const asWritten = (_, value, context) => (typeof value === 'number' ? (context?.source ?? value) : value);
  let row = {Row: json};
  try {
    row = json.startsWith('{') ? JSON.parse(json, asWritten) : row;
  } catch {
    // A line of plain text is shown as it is.
  }
  return new Map(Object.entries(row).map(([name, value]) => [name, (typeof value === 'string' ? value : JSON.stringify(value)).slice(0, MAX_CHARACTERS)]));
}

/** @param {Report} report */
function missingRows({missing = 0, missingRows: found = []}) {
  const rows = found.map(({file, json}) => ({file, cells: cellsOf(json)}));
  const title = `Loaded before, but missing from this file${missing > rows.length ? ` (${rows.length} of ${number(missing)})` : ''}`;
  /** @type {Column<(typeof rows)[0]>[]} */
  const columns = [...new Set(rows.flatMap(({cells}) => [...cells.keys()]))].map(name => [name, one => one.cells.get(name)]);
  const examples = table(rows, {label: 'Missing rows', stacked: true, columns: [['Loaded from', one => one.file], ...columns]});
  return rows.length > 0 && el('div', {}, el('h2', {}, title), examples);
}

/** @type {(report: Report, stream: string, notes: HTMLElement[], load: () => void) => HTMLElement} */
export function planPanel(report, stream, notes, load) {
  const isDecided = report.problems.length === 0;
  const {advice, canLoad} = verdictOf(report, stream);
  const summary = el('div', {}, el('strong', {}, !isDecided && report.rows === 0 ? 'No row can be read yet' : countsOf(report)), hint(advice));
  const details = [totalsOf(report.totals, isDecided), ...notes, isDecided && missingRows(report)].filter(Boolean);
  return el(
    'div',
    {class: 'panel', 'data-key': '/plan'},
    el('div', {class: 'load-verdict', role: 'status', 'data-key': '/verdict'}, summary, button('Load', load, {class: 'primary', disabled: !canLoad})),
    details.length > 0 && el('div', {class: 'load-plan'}, details),
  );
}
