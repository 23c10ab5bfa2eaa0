/**
 * Shows the problems and warnings of a file's dry run. A problem that an option can solve is shown as a question, with a control for
 * each answer.
 */

import {el} from '../dom.js';
import {table} from '../table.js';
import {count, number} from '../text.js';
import {button, hint, keyed, notice} from '../ui.js';
import {OPTIONS, answerForm, patched, without} from './options.js';
import {totalAfter} from './totals.js';

/** @import {Column} from '../table.js' */
/** @import {Tone} from '../ui.js' */
/** @import {Change} from './options.js' */
/** @import {Choice, Options, Problem, Report} from './upload.js' */
/** @import {Wording} from './wording.js' */
/** @typedef {{options: Options, change: Change, words: Wording, mayCorrect: boolean}} Context */

/** @param {Problem} problem */
export const isQuestion = ({choices, option = ''}) => choices.length > 0 || option in OPTIONS;

/** @param {Problem} warning */
const isOnFirstLine = ({message}) => message.includes(': only the first line of a record gets it');

/** @param {Problem} warning */
const newNameIn = ({message}) => /is a member of both a record and a line\..* is named (.+)$/.exec(message)?.[1];

/**
 * Whether the warning only explains how the file was read, and does not point to a wrong total.
 * @param {Problem} warning
 */
export const isRemark = warning => isOnFirstLine(warning) || Boolean(newNameIn(warning));

/** @param {Choice} choice */
const corrects = ({options}) => Boolean(options.replace || options.supersede || options.reload) || options.missing === 'void';

/** @type {(problem: Problem, context: Context) => unknown} */
function answers({choices, option = '', column}, {options, change, mayCorrect}) {
  // An answer takes the place of a format that does not fit its column.
  const misfit = choices.length === 0 && ['date', 'decimalComma', 'decimalPoint'].includes(option) && column;
  const rest = misfit ? without(options, option, misfit) : options;
  const all = [...choices];
  if (misfit) {
    all.push({label: `Keep ${misfit} as it is`, options: {verbatim: [misfit]}});
  }
  // The preview lists no columns while each row has a problem.
  if (column && choices.some(choice => choice.options.verbatim)) {
    all.push({label: `Leave out ${column}`, options: {leaveOut: [column]}});
  }
  /** @type {(choice: Choice, index: number) => HTMLElement} */
  function answer(choice, index) {
    // A row with a known ID and other values is usually the exporter's correction.
    const attributes = {disabled: !mayCorrect && corrects(choice), class: index === 0 && Boolean(choice.options.replace) && 'primary'};
    return el('div', {}, button(choice.label, () => change(patched(rest, choice.options)), attributes), choice.totals?.map(total => el('p', {}, totalAfter(total))));
  }
  return [
    all.length > 0 && el('div', {class: 'load-answers'}, all.map(answer)),
    !mayCorrect && choices.some(corrects) && hint('Replacing or voiding rows needs the role parley-corrector.'),
    (choices.length === 0 || option === 'columns') && option in OPTIONS && answerForm(option, option === 'date' && column ? `${column}=` : '', patch => change(patched(rest, patch))),
  ];
}

/** @param {Problem} problem the rows that it is about, each stored one above its version in the file */
function rowsOf({rows = []}) {
  const versions = rows.flatMap(({line, stored, file}) => [
    ...(stored ? [{place: 'Stored', cells: stored, other: file}] : []),
    ...(file ? [{place: line ? `Line ${number(line)}` : 'This file', cells: file, other: stored}] : []),
  ]);
  const textOf = (/** @type {unknown} */ cell = '') => (typeof cell === 'string' ? cell : JSON.stringify(cell));
  /** @type {Column<(typeof versions)[0]>[]} */
  const columns = [...new Set(versions.flatMap(({cells}) => Object.keys(cells)))].map(name => [
    name,
    ({cells, other}) => el(other && textOf(other[name]) !== textOf(cells[name]) ? 'strong' : 'span', {}, textOf(cells[name]) || '–'),
  ]);
  return versions.length > 0 && table(versions, {label: 'Rows in question', stacked: true, columns: [['Row', one => one.place], ...columns]});
}

/** @type {(tone: Tone, title: string, problem: Problem, context: Context, ...more: unknown[]) => HTMLElement} */
function note(tone, title, problem, context, ...more) {
  const head = el('p', {}, el('strong', {}, title), tone !== 'info' && problem.count > 1 && ` · ${number(problem.count)} times`);
  return keyed(problem.message, notice(tone, el('div', {class: 'load-note'}, head, el('p', {}, context.words.of(problem)), rowsOf(problem), answers(problem, context), more)));
}

/**
 * The node warns once for each member that it treats specially when it splits a record into lines, and an order has a dozen of them.
 * @type {(warnings: Problem[], context: Context) => HTMLElement[]}
 */
function linesNote(warnings, {options, change}) {
  const [once, renamed] = [warnings.filter(isOnFirstLine), warnings.flatMap(one => newNameIn(one) ?? [])];
  const buttons = once.flatMap(({column, choices}) => choices.map(choice => button(`Give ${column} to each line`, () => change(patched(options, choice.options)))));
  const content = [
    once.length > 0 && el('p', {}, `Only the first line of a record gets the record’s own amounts, so that they count once: ${once.map(one => one.column).join(', ')}.`),
    buttons.length > 0 && el('details', {}, el('summary', {}, 'If one of these is not an amount'), el('div', {class: 'load-answers'}, buttons)),
    renamed.length > 0 && el('p', {}, `Where a record and its line have a member of the same name, the line’s is renamed: ${renamed.join(', ')}.`),
  ].filter(Boolean);
  return content.length > 0 ? [keyed('/lines', notice('info', el('div', {class: 'load-note'}, el('strong', {}, 'Each line becomes an entry'), content)))] : [];
}

/**
 * The notices for a dry run. If there are questions, only the first is shown, because its answer often settles the other problems and
 * changes the warnings. Otherwise it shows the faults that stop the load, and the warnings.
 * @type {(report: Report, context: Context) => HTMLElement[]}
 */
export function notes({problems, warnings}, context) {
  const question = problems.find(isQuestion);
  if (question) {
    return [note('info', 'Question', question, context, problems.length > 1 && hint(`${count(problems.length - 1, 'more problem')} may remain after this answer.`))];
  }
  return [
    ...problems.map(one => note('bad', 'Cannot be loaded', one, context)),
    ...warnings.filter(one => !isRemark(one)).map(one => note('warning', 'Worth a look', one, context)),
    ...linesNote(warnings, context),
  ];
}
