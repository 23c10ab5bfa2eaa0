/** What the reader asks about a file, and the options that the user has chosen. */

import {el} from '../dom.js';
import {capitalised, number} from '../text.js';
import {button, checkbox, field, hint, input, keyed, notice, panel, select, toolbar} from '../ui.js';

/** @import {Options, Problem, Report} from './upload.js' */
/** @typedef {(options: Options) => void} Change */

/** Each option's label and, unless it is a flag, an example of its value. */
const OPTIONS = /** @type {Record<string, [label: string, example?: string | number | string[]]>} */ ({
  idField: ['ID columns', 'receipt,line'],
  keyField: ['Key column', 'customer'],
  rowIds: ['Exports may overlap'],
  csv: ['The file is CSV'],
  text: ['Plain lines of text'],
  elements: ['One entry for each element'],
  cloudevents: ['CloudEvents'],
  records: ['Array of records', 'Records'],
  sheet: ['Sheet', 'Sales'],
  encoding: ['Encoding', 'windows-1252'],
  separator: ['Separator', ';'],
  headerLine: ['Line of the header', 2],
  columns: ['Names of the columns', ['date,item,price']],
  decimalComma: ['Numbers with a decimal comma', ['Price']],
  decimalPoint: ['Numbers with a decimal point', ['Price']],
  date: ['Dates', ['Date=dd.MM.yyyy']],
  zone: ['Time zone', 'Europe/Berlin'],
  leaveOut: ['Leave out', ['Email']],
  verbatim: ['Keep as written', ['Code']],
  fillDown: ['Fill empty cells from above', ['Customer']],
  fillWithin: ['Fill only within the same', 'Order'],
  shortRows: ['Missing last cells are empty'],
  summaryRows: ['Rows of totals', 'skip'],
  key: ['Key of all entries', 'shop-1'],
  missingKey: ['Key of rows without one', 'none'],
  plainKeys: ['Keys without .0'],
  removedRows: ['Erased or voided rows', 'skip'],
  replace: ['Replace changed rows'],
  supersede: ['Replaces the load', 'sales.csv'],
  reload: ['Replaces its own earlier load'],
  reason: ['Reason for replacing', 'Corrected export'],
  newFile: ['It is another file'],
  source: ['Source', 'till-2'],
  unchecked: ['Do not recognise the file'],
});

/** These have controls of their own. */
const ALWAYS_SHOWN = ['idField', 'keyField', 'rowIds'];

/** @type {(options: Options, patch: Options) => Options} A list is added to, and an empty value removes an option. */
export function patched(options, patch) {
  const all = {...options};
  for (const [name, value] of Object.entries(patch)) {
    const present = all[name];
    all[name] = Array.isArray(value) && Array.isArray(present) ? [...new Set([...present, ...value])] : value;
  }
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value));
}

/** @type {(options: Options, name: string, column: string) => Options} Takes a column out of a list, whose items may be like `a,b=d.M.y`. */
function without(options, name, column) {
  const isOther = (/** @type {string} */ one) => one.trim().toLowerCase() !== column.toLowerCase();
  const items = [options[name] ?? []].flat().map(String).flatMap(item => {
    const end = name === 'date' ? item.lastIndexOf('=') : item.length;
    const others = isOther(item.slice(0, end)) ? item.slice(0, end).split(',').filter(isOther) : [];
    return others.length > 0 ? [others.join(',') + item.slice(end)] : [];
  });
  return {...options, [name]: items.length > 0 && items};
}

/** @type {(name: string, typed: string) => Options} */
function optionOf(name, typed) {
  const example = OPTIONS[name]?.[1];
  if (example === undefined) {
    return {[name]: true};
  }
  // The node's error says what is wrong with any other text.
  const value = typeof example === 'number' && /^\d+$/.test(typed) ? Number(typed) : typed;
  return {[name]: Array.isArray(example) ? typed && (name === 'columns' ? typed.split(',') : [typed]) : value};
}

/**
 * The reader's messages advise flags of the command. Where buttons take their place, that advice is left out.
 * @param {Problem} problem
 */
function wording({message, choices}) {
  const facts = message.replace(/ \([^()]*--([^()]|\([^()]*\))*\)/g, '').replace(/got (.+), want its format/, '$1 needs a format').split(/(?<=[;.]) /).filter(part => !/(^|\s)--[a-z]/.test(part));
  return capitalised(choices.length > 0 && facts.length > 0 ? facts.join(' ') : message).replace(/[;.]?$/, '.');
}

/** @type {(report: Report, options: Options, change: Change, mayCorrect: boolean) => unknown} */
export function questions({problems, warnings}, options, change, mayCorrect) {
  /** @type {(problem: Problem, tone: 'bad' | 'warning') => HTMLElement} */
  function question(problem, tone) {
    const {choices, option = '', count, column} = problem;
    const allowed = choices.filter(choice => mayCorrect || !(choice.options.replace || choice.options.supersede));
    // An answer takes the place of a format that does not fit its column.
    const misfit = choices.length === 0 && ['date', 'decimalComma', 'decimalPoint'].includes(option) && column;
    const rest = misfit ? without(options, option, misfit) : options;
    const keep = misfit && button(`Keep ${misfit} as it is`, () => change(patched(rest, {verbatim: [misfit]})));
    const typed = (choices.length === 0 || option === 'columns') && OPTIONS[option]?.[1] !== undefined && answerForm(option, option === 'date' && column ? `${column}=` : '', patch => change(patched(rest, patch)));
    // The preview lists no columns while each row has a problem.
    const omit = column && choices.some(choice => choice.options.verbatim) && button(`Leave out ${column}`, () => change(patched(options, {leaveOut: [column]})));
    const content = [
      el('p', {}, el('strong', {}, tone === 'bad' ? 'Needs an answer' : 'Worth a look'), count > 1 && ` · ${number(count)} times`),
      el('p', {}, wording(problem)),
      allowed.length < choices.length && hint('Replacing rows needs the role parley-corrector.'),
      toolbar(allowed.map(choice => button(choice.label, () => change(patched(options, choice.options)))), keep, omit),
      typed,
    ];
    return keyed(problem.message, notice(tone, el('div', {class: 'load-note'}, content)));
  }
  return [problems.map(one => question(one, 'bad')), warnings.map(one => question(one, 'warning'))];
}

/** @type {(name: string, start: string, answer: Change) => HTMLElement} */
function answerForm(name, start, answer) {
  const [label, example] = OPTIONS[name];
  /** @param {SubmitEvent} event */
  function onsubmit(event) {
    event.preventDefault();
    answer(optionOf(name, String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('answer') ?? '').trim()));
  }
  const control = example !== undefined && field(label, input('answer', {value: start, placeholder: `Such as ${example}`, spellcheck: 'false'}));
  return el('form', {class: 'toolbar answer-form', 'data-key': `/${name}`, onsubmit}, control, el('button', {}, 'Apply'));
}

/**
 * @param {{options: Options, columns: string[], adding: string, isRemembered: boolean}} state `adding` is the option whose value is asked for
 * @param {Change} change
 * @param {(name: string) => void} add
 */
export function optionsPanel({options, columns, adding, isRemembered}, change, add) {
  /** @type {(name: string, help: string) => HTMLElement} */
  function column(name, help) {
    const onchange = (/** @type {{target: HTMLInputElement}} */ event) => change(patched(options, {[name]: event.target.value.trim()}));
    // The key makes a new control when an answer changes the value.
    return keyed(`${name}=${options[name]}`, field(OPTIONS[name][0], input(name, {value: options[name], required: false, list: 'load-columns', placeholder: 'None', onchange}), help));
  }
  const chips = Object.entries(options)
    .filter(([name]) => !ALWAYS_SHOWN.includes(name))
    .map(([name, value]) => {
      const text = `${OPTIONS[name]?.[0] ?? name}${value === true ? '' : `: ${[value].flat().join(', ')}`}`;
      return button(`${text} ×`, () => change(patched(options, {[name]: false})), {class: 'choice', 'aria-label': `Remove the option ${text}`});
    });
  const others = Object.entries(OPTIONS).filter(([name]) => !ALWAYS_SHOWN.includes(name) && name !== 'replace');
  const overlap = checkbox('Exports may overlap, and each row should count once', {
    checked: Boolean(options.rowIds),
    onchange: (/** @type {{target: HTMLInputElement}} */ event) => change(patched(options, {rowIds: event.target.checked})),
  });
  const more = select([['', 'Add an option…'], ...others.map(([name, [label]]) => [name, label])], adding, {
    'aria-label': 'Add an option',
    'data-key': `/more ${Boolean(adding)}`,
    onchange: (/** @type {{target: HTMLSelectElement}} */ event) => add(event.target.value),
  });
  return panel(
    {title: 'Options', description: isRemembered ? 'These are the choices of the stream’s last file' : 'The stream remembers them for its next file'},
    el(
      'div',
      {class: 'form'},
      el('div', {class: 'fields'}, column('idField', 'What identifies a row, so that a corrected export can replace it. Join several with commas.'), column('keyField', 'What a row is about, such as the customer.')),
      keyed(`overlap=${options.rowIds}`, overlap),
      keyed('/chosen', toolbar(chips, more)),
      adding && answerForm(adding, '', patch => change(patched(options, patch))),
      el('datalist', {id: 'load-columns', 'data-key': '/columns'}, columns.map(value => el('option', {value}))),
    ),
  );
}
