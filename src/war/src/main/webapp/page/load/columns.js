/** What a stream remembers of its columns: which identify a row, which names the customer, and which are left out. */

import {Refusal, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {button, field, input, keyed} from '../ui.js';
import {wordsOf} from '../views/views/proposal/meanings.js';

/** @import {View} from '../view.js' */
/** @import {Load} from './history.js' */
/** @import {Options, Report} from './upload.js' */
/** @typedef {{items: Load[], options: Options, columns: Options}} Loads among `columns`, an empty name says that there is none, and an absent one that nobody has said */

/** The likeliest first. */
const CUSTOMERS = [
  /^(customer|client|buyer|kunden?|cliente|klant|klient|kund|клиент|покупатель) ?(name|id|number|no|nr|nummer)?$/,
  /^(billing|bill to|payer|member|tenant|guest)( name| id)?$/,
  /^((customer|client|buyer|billing) )?e ?mail( address)?$/,
];

/** @type {Record<string, {label: string, example: string, help: string, with: string[]}>} `with` lists the options that belong to the same answer. */
export const QUESTIONS = {
  idField: {label: 'ID columns', example: 'receipt,line', help: 'What identifies a row, so that a corrected export replaces it. Join several with commas.', with: ['rowIds', 'replace']},
  keyField: {label: 'Customer column', example: 'customer', help: 'Whom a row is about. Statements and erasures go by it.', with: ['missingKey', 'plainKeys']},
};

/** @type {(stream: string, signal: AbortSignal) => Promise<Loads>} A user who may not see the loads gets none. */
export const loadsOf = (stream, signal) =>
  get(path('streams', stream, 'loads'), {signal}).catch(refusal => (refusal instanceof Refusal && refusal.status === 403 ? {items: [], options: {}, columns: {}} : Promise.reject(refusal)));

/** @type {(stream: string, columns: Options) => Promise<unknown>} */
const setColumns = (stream, columns) => send('PATCH', path('streams', stream, 'loads', 'columns'), columns);

/** @type {(answers: Options) => Options} Adds what takes back the other options of each answer that is given. */
export const replacing = answers => ({...Object.fromEntries(Object.keys(answers).flatMap(name => QUESTIONS[name]?.with ?? []).map(name => [name, false])), ...answers});

/** @type {(options: Options) => string[]} The questions that these options leave without a column. */
const unanswered = ({idField, rowIds, keyField, key}) => [...(idField || rowIds ? [] : ['idField']), ...(keyField || key ? [] : ['keyField'])];

/** @type {(report: Report, options: Options, remembered: Options) => Options} Answers to the questions that are still open. */
export function proposedColumns({columns, proposedIds}, options, remembered) {
  const open = unanswered(options).filter(name => !(name in remembered) && !(name in options));
  const customer = CUSTOMERS.flatMap(pattern => columns.filter(one => pattern.test(wordsOf(one)) && ['text', 'number', 'mixed'].includes(one.kind)))[0];
  return {
    ...(open.includes('idField') && proposedIds && {idField: proposedIds.idField, rowIds: proposedIds.rowIds}),
    ...(open.includes('keyField') && customer && {keyField: customer.name, missingKey: customer.empty > 0 && 'none'}),
  };
}

/** @type {(stream: string, options: Options, remembered: Options, report: Report) => Promise<unknown>} A load makes the stream remember its columns, but not that it has none. */
export async function rememberNone(stream, options, remembered, {proposedIds}) {
  // Without a proposal to decline, an empty field is no answer, and the node must still ask if a code recurs.
  const none = unanswered(options).filter(name => !(name in remembered) && (name !== 'idField' || proposedIds));
  return none.length > 0 && setColumns(stream, Object.fromEntries(none.map(name => [name, ''])));
}

/** @type {(values: Options, names: string[], attributes?: (name: string) => object) => HTMLElement[]} */
export const columnFields = (values, names, attributes) => [
  // The key makes a new control when an answer changes the value.
  ...Object.entries(QUESTIONS).map(([name, {label, help}]) =>
    keyed(`${name}=${values[name]}`, field(label, input(name, {value: values[name], required: false, list: 'load-columns', placeholder: 'None', ...attributes?.(name)}), help)),
  ),
  el('datalist', {id: 'load-columns', 'data-key': '/columns'}, names.map(value => el('option', {value}))),
];

/** @type {(view: View, stream: string) => HTMLElement | false} */
export function columnsButton(view, stream) {
  async function open() {
    const [{columns}, latest] = await Promise.all([loadsOf(stream, view.signal), get(`log/latest?${new URLSearchParams({stream, limit: '20'})}`, {signal: view.signal})]);
    const names = new Set(latest.items.flatMap((/** @type {{json?: object, correction?: object}} */ one) => (one.correction ? [] : Object.keys(one.json ?? {}))));
    const content = [
      el('p', {}, 'These hold for later loads, and for the rows that are stored.'),
      columnFields(columns, [...names]),
      field('Leave out', input('leaveOut', {value: [columns.leaveOut ?? []].flat().join(','), required: false, placeholder: 'None'}), 'Later loads do not store these columns. Join several with commas.'),
    ];
    view.dialog({title: `Columns of ${stream}`, verb: 'Save', content}, async (form, initial) => {
      const typed = (/** @type {string} */ name) => String(form.get(name)).trim();
      const isEdited = (/** @type {string} */ name) => typed(name) !== initial.get(name);
      const answers = Object.keys(QUESTIONS).filter(name => isEdited(name) || (!(name in columns) && !(name === 'idField' && columns.rowIds)));
      // The empty name drops the columns that were left out so far.
      await setColumns(stream, {...Object.fromEntries(answers.map(name => [name, typed(name)])), ...(isEdited('leaveOut') && {leaveOut: ['', ...typed('leaveOut').split(/ *, */)]})});
      return 'Saved.';
    });
  }
  return view.user.may('parley-writer') && Boolean(view.user.mayAppend?.(stream)) && button('Columns', view.action(open));
}
