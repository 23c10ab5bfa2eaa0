/** The options of a load: their labels, and the controls that set them. */

import {el} from '../dom.js';
import {button, field, input, keyed, panel, select, toolbar} from '../ui.js';
import {QUESTIONS, columnFields, replacing} from './columns.js';

/** @import {Options} from './upload.js' */
/** @typedef {(options: Options) => void} Change */

/**
 * One option of a load. If it has neither an example nor values, it is a flag.
 * @typedef {object} Option
 * @property {string} label
 * @property {string | number | string[]} [example] it also gives the value's type
 * @property {Record<string, string>} [values] the only ones that it takes, with their labels
 */

/** @type {Record<string, Record<string, Option>>} The menu of the options that few files need. */
const GROUPS = {
  'Reading the file': {
    csv: {label: 'The file is CSV'},
    sheet: {label: 'Sheet', example: 'Sales'},
    encoding: {label: 'Encoding', example: 'windows-1252'},
    separator: {label: 'Separator', example: ';'},
    headerLine: {label: 'Line of the header', example: 2},
    columns: {label: 'Names of the columns', example: ['date,item,price']},
    shortRows: {label: 'Missing last cells are empty'},
    summaryRows: {label: 'Rows of totals', values: {skip: 'Skip them', keep: 'Keep them'}},
    hiddenRows: {label: 'Hidden rows', values: {skip: 'Skip them', keep: 'Keep them'}},
    text: {label: 'Plain lines of text'},
    elements: {label: 'One entry for each element'},
    records: {label: 'Array of records', example: 'Records'},
    lines: {label: 'Array of a record’s lines', example: 'items'},
    cloudevents: {label: 'CloudEvents'},
  },
  Columns: {
    decimalComma: {label: 'Numbers with a decimal comma', example: ['Price']},
    decimalPoint: {label: 'Numbers with a decimal point', example: ['Price']},
    date: {label: 'Dates', example: ['Date=dd.MM.yyyy']},
    zone: {label: 'Time zone', example: 'Europe/Berlin'},
    leaveOut: {label: 'Leave out', example: ['Email']},
    verbatim: {label: 'Keep as written', example: ['Code']},
    fillDown: {label: 'Fill empty cells from above', example: ['Customer']},
    fillWithin: {label: 'Fill only within the same', example: 'Order'},
  },
  'IDs and keys': {
    rowIds: {label: 'Exports may overlap'},
    key: {label: 'Key of all entries', example: 'shop-1'},
    missingKey: {label: 'Key of rows without one', example: 'none'},
    plainKeys: {label: 'Keys without .0'},
  },
  'Earlier files': {
    overlap: {label: 'Rows that the stream already has', values: {same: 'Count them once', separate: 'Count them again'}},
    missing: {label: 'Rows missing from this file', values: {keep: 'Keep them', void: 'Void them'}},
    removedRows: {label: 'Erased or voided rows', values: {skip: 'Skip them', 'skip-all': 'Skip all that may be such rows', restore: 'Store them again'}},
    replace: {label: 'Replace changed rows'},
    unmatchedRows: {label: 'Unmatched rows with a shared ID', values: {add: 'They are new', replace: 'They replace entries'}},
    supersede: {label: 'Replaces the load', example: 'sales.csv'},
    reload: {label: 'Replaces its own earlier load'},
    force: {label: 'Replace even if it looks like a failed download'},
    reason: {label: 'Reason for replacing', example: 'Corrected export'},
    newFile: {label: 'It is another file'},
    source: {label: 'Source', example: 'till-2'},
    unchecked: {label: 'Do not recognise the file'},
  },
};

/** @type {Record<string, Option>} */
export const OPTIONS = Object.assign({}, QUESTIONS, ...Object.values(GROUPS));

/** @type {(name: string, value: Options[string]) => string} Such as "Sheet: Sales". */
export function optionText(name, value) {
  const {label = name, values} = OPTIONS[name] ?? {};
  return value === true ? label : `${label}: ${values?.[String(value)] ?? [value].flat().join(', ')}`;
}

/** @type {(options: Options, patch: Options) => Options} Applies the patch: a list in it is added to the present list, and an empty value removes its option. An empty column stays, or the node would use the stream's. */
export function patched(options, patch) {
  const all = {...options};
  for (const [name, value] of Object.entries(patch)) {
    const present = all[name];
    all[name] = Array.isArray(value) && Array.isArray(present) ? [...new Set([...present, ...value])] : value;
  }
  const saysNone = (/** @type {string} */ name) => name in QUESTIONS && all[name] === '' && !all.text && !all.cloudevents && !(name === 'keyField' && all.key);
  return Object.fromEntries(Object.entries(all).filter(([name, value]) => value || saysNone(name)));
}

/** @type {(options: Options, name: string, column: string) => Options} Takes a column out of a list, whose items may be like `a,b=d.M.y`. */
export function without(options, name, column) {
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
  const example = OPTIONS[name]?.example;
  // The node's error says what is wrong with any other text.
  const value = typeof example === 'number' && /^\d+$/.test(typed) ? Number(typed) : typed;
  return {[name]: Array.isArray(example) ? typed && (name === 'columns' ? typed.split(',') : [typed]) : value};
}

/** @type {(name: string, start: string, answer: Change) => HTMLElement} The buttons or the field that set an option. */
export function answerForm(name, start, answer) {
  const {label, example, values} = OPTIONS[name];
  if (example === undefined) {
    const answers = values ? Object.keys(values) : [true];
    return keyed(`/${name}`, toolbar(answers.map(value => button(optionText(name, value), () => answer({[name]: value})))));
  }
  /** @param {SubmitEvent} event */
  function onsubmit(event) {
    event.preventDefault();
    answer(optionOf(name, String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('answer') ?? '').trim()));
  }
  const control = field(label, input('answer', {value: start, placeholder: `Such as ${example}`, spellcheck: 'false'}));
  return el('form', {class: 'toolbar answer-form', 'data-key': `/${name}`, onsubmit}, control, el('button', {}, 'Apply'));
}

/**
 * @param {{options: Options, columns: string[], adding: string, isRemembered: boolean, fileOf: (load: string) => string}} state `adding` is the option whose value is asked for
 * @param {Change} change
 * @param {(name: string) => void} add
 */
export function optionsPanel({options, columns, adding, isRemembered, fileOf}, change, add) {
  const answering = (/** @type {string} */ name) => ({onchange: (/** @type {{target: HTMLInputElement}} */ event) => change(patched(options, replacing({[name]: event.target.value.trim()})))});
  const chips = Object.entries(options)
    .filter(([name]) => !(name in QUESTIONS))
    .map(([name, value]) => {
      const text = optionText(name, name === 'supersede' ? fileOf(String(value)) : value);
      return button(`${text} ×`, () => change(patched(options, {[name]: false})), {class: 'choice', 'aria-label': `Remove the option ${text}`});
    });
  const more = select([['', 'Add an option…']], adding, {
    'aria-label': 'Add an option',
    'data-key': `/more ${Boolean(adding)}`,
    onchange: (/** @type {{target: HTMLSelectElement}} */ event) => add(event.target.value),
  });
  for (const [title, group] of Object.entries(GROUPS)) {
    more.append(el('optgroup', {label: title}, Object.entries(group).map(([value, {label}]) => el('option', {value, selected: value === adding}, label))));
  }
  return panel(
    {title: 'Options', description: isRemembered ? 'These are the choices of the stream’s last file' : 'Check these once. The stream remembers them for its next files'},
    el(
      'div',
      {class: 'form'},
      el('div', {class: 'fields'}, columnFields(options, columns, answering)),
      keyed('/chosen', toolbar(chips, more)),
      adding && answerForm(adding, '', patch => change(patched(options, patch))),
    ),
  );
}
