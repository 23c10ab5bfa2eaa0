/**
 * The screen "Propose a view", which defines a first view for a loaded file.
 *
 * It reads the stream's latest rows (columns.js), and asks which columns are the amount, the currency, the time and the customer,
 * and which rows count. Beside each possible answer it shows the totals that the view would give, which the browser computes
 * (answers.js). On saving, the answers become a definition (definition.js).
 */

import {path, send} from '../../../client.js';
import {el} from '../../../dom.js';
import {loadsOf} from '../../../load/columns.js';
import {OPTIONS} from '../../../load/options.js';
import {zoneOf} from '../../../statement/time.js';
import {count, number} from '../../../text.js';
import {badge, button, checkbox, empty, field, filter, footer, heading, hint, input, keyed, notice, panel, select, toolbar} from '../../../ui.js';
import {messageOf} from '../../../view.js';
import {draftOf, nameFor} from '../draft.js';
import {saveView} from '../editor.js';
import {ALL_TIME, addressOf} from '../query.js';
import {addDays, rangeName} from '../times.js';
import {COMBINATIONS, adder, amountOf, canCombine, daysOf, signsOf, tickedRows, windowFor} from './answers.js';
import {mostly, ranked, readColumns} from './columns.js';
import {definitionOf} from './definition.js';
import {hoursFormula} from './durations.js';
import {extrasAmong, isTicked, largestFirst, totalOf} from './extras.js';
import {linesOf, ordersOf, usesAny} from './lines.js';
import {anyWord, hasFractions, isMoney, isQuantity, likeness, unitIn, whyNoSum, wordsOf} from './meanings.js';
import {timesAmong} from './times.js';

/** @import {View} from '../../../view.js' */
/** @import {Draft} from '../draft.js' */
/** @import {Answers} from './answers.js' */
/** @import {Amount, Column, Sheet} from './columns.js' */
/** @import {Extra} from './extras.js' */
/** @import {Time} from './times.js' */

const SHOWN = 6;

/** A customer's link shows the first value, so these are listed after the other amounts of money. */
const INTERNAL = anyWord('costs?|cogs|profit|margin|einkauf*|*kosten|gewinn');

/** The only column with such a name is chosen as the amount. */
const MAIN = /^(total|amount|(grand|order|line) total|total (amount|price)|revenue|sales|betrag|summe|gesamt(betrag|preis)?|umsatz)$/;

/** Such columns are listed first. Only the stream's customer column is chosen for the user. */
const PERSON = /customer|client|account|tenant|user|\bactor|mail|kunde/i;
const TIME_OR_MONEY = /^(\d{4}-\d\d(-\d\d|$)|\d+([-/.])\d\d?\3\d+( |$)|\d+:\d\d|-?\d*[.,]\d+$)/;

/** @param {string[]} values */
const examples = values => values.slice(0, 3).map(text => (text.length > 40 ? `${text.slice(0, 40)}…` : text)).join(' · ');

/** @param {ReturnType<ReturnType<typeof adder>> & {repeats?: boolean}} outcome */
const figures = ({total, rejected, empty, mayMix, repeats}) => [el('strong', {}, total), repeats && badge('warning', 'Counts an order once for each line'), mayMix && el('small', {}, 'May mix currencies'), empty > 0 && el('small', {}, `${count(empty, 'row')} without an amount`), rejected > 0 && badge('warning', `Rejects ${count(rejected, 'row')}`)];

/** @type {(control: object, label: string, note: string, result: unknown) => HTMLElement} */
const option = (control, label, note, result) => el('label', {class: 'candidate', 'data-key': label}, el('input', control), el('span', {}, label, el('small', {}, note)), el('span', {}, result));

/** @type {(key: string, content: unknown) => HTMLElement} */
const form = (key, content) => keyed(key, el('div', {class: 'form fields editor'}, content));

/** @type {(tab: View, stream: string) => Promise<void>} */
export async function proposal(tab, stream) {
  const head = () => heading('Propose a view', `Say what the columns of ${stream} mean`, el('a', {href: '#views'}, 'Cancel'));
  const progress = (/** @type {number} */ rows) => tab.show(head(), empty('Reading the stream…', count(rows, 'row')));
  try {
    progress(0);
    const [sheet, {columns}] = await Promise.all([readColumns(stream, tab.signal, progress), loadsOf(stream, tab.signal)]);
    return sheet.keys.texts.length > 0 ? ask(tab, head, stream, sheet, columns.keyField) : tab.show(head(), empty('No rows', 'The stream has no JSON entries that count. Load a CSV, xlsx or JSON file into it first.'));
  } catch (failure) {
    tab.show(head(), notice('bad', messageOf(failure)));
  }
}

/** @type {(tab: View, head: () => HTMLElement, stream: string, sheet: Sheet, customerColumn: unknown) => void} */
function ask(tab, head, stream, sheet, customerColumn) {
  const {currencies, columns, keys, states} = sheet;
  const times = timesAmong(columns);
  const orders = ordersOf(sheet, times);
  const extrasFor = extrasAmong(sheet, orders);
  const numeric = sheet.amounts.filter(one => !one.isDuration);
  const addsUp = (/** @type {Column & Amount} */ one) => !one.isElement && !orders.repeated.includes(one) && !(!one.isDuration && whyNoSum(one, numeric));
  const isTakings = (/** @type {Column & Amount} */ one) => addsUp(one) && isMoney(one) && !INTERNAL.test(wordsOf(one));
  const mains = numeric.filter(one => addsUp(one) && MAIN.test(wordsOf(one)));
  const amounts = ranked(sheet.amounts, one => Number(addsUp(one)) + Number(mains.includes(one)) - Number(INTERNAL.test(wordsOf(one)) && numeric.some(isTakings)) / 2);
  const isNobody = (/** @type {Column} */ one) => mostly(one, text => TIME_OR_MONEY.test(text)) || [...times, ...currencies].some(other => other.path === one.path);
  const customers = [keys, ...ranked(columns, one => Number(PERSON.test(one.name)) - 2 * Number(isNobody(one)))].filter(one => one.values.length > 0);
  const named = columns.find(one => one.name.toLowerCase() === String(customerColumn ?? '').toLowerCase());
  const signs = states.filter(one => one.values.length <= SHOWN).flatMap(signsOf);
  const withTime = (/** @type {Time} */ time) => ({time, isUtc: time.saysUtc || undefined});
  // These answers hold for one amount only, so another amount opens them again.
  const aboutAmount = {operands: [], inCents: false, unit: '', currency: new Set(currencies.flatMap(one => one.values)).size > 1 ? undefined : (currencies[0] ?? null)};

  /** @param {Amount} one cups are no dollars, although their row has a currency */
  function withAmount(one) {
    const isOther = one.isDuration || isQuantity(one) || (!isMoney(one) && !hasFractions(one) && numeric.some(isMoney));
    return {amount: one, ...aboutAmount, unit: unitIn(one), ...((isOther || unitIn(one)) && {currency: null})};
  }

  /** @type {Answers} The initial answers. Only its name makes a column the amount, because even a file's only number may be a version or an id. */
  const answers = {
    amount: amounts.length > 0 ? undefined : null,
    ...aboutAmount,
    ...(mains.length === 1 && withAmount(mains[0])),
    ...(times.length === 1 && !mostly(times[0], Number) && !times[0].localDays('UTC').includes('') && withTime(times[0])),
    zone: Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC',
    customer: named ?? (!keys.texts.includes('') ? keys : customerColumn === '' && keys.values.length === 0 ? null : undefined),
    rows: states.length > 0 ? undefined : 'all',
    unticked: new Map(),
    extras: new Map(),
    // A customer cannot check this count in a supplement, whose file would be only partly verified.
    countsOrders: false,
    units: new Map(),
  };
  let name = stream;

  /** @type {Record<string, {search?: string, showsAll?: boolean}>} by the question's title */
  const lists = {};

  /** @type {<T extends object>(state: T, changes: Partial<T>) => void} */
  function change(state, changes) {
    Object.assign(state, changes);
    draw();
  }

  /** @param {Answers} given */
  const total = given => ({...adder(sheet, given)(tickedRows(sheet, given)), repeats: usesAny(orders.repeated, given)});

  /** @type {(changes: Partial<Answers>, label: string, note?: string, result?: (given: Answers) => unknown) => HTMLElement} a radio button for an answer, with the totals that it would give; the first of `changes` is the answer itself */
  function choice(changes, label, note = '', result = (/** @type {Answers} */ given) => figures(total(given))) {
    const name = /** @type {keyof Answers} */ (Object.keys(changes)[0]);
    const checked = answers[name] === changes[name];
    return option({type: 'radio', name, checked, onchange: () => change(answers, changes)}, label, note, result(checked ? answers : {...answers, ...changes}));
  }

  /** @type {<T extends {name: string, values?: string[], isChosen?: boolean}>(title: string, description: string, candidates: T[], render: (column: T) => unknown, ...others: unknown[]) => HTMLElement} */
  function question(title, description, candidates, render, ...others) {
    const list = (lists[title] ??= {});
    const found = candidates.filter(one => `${one.name} ${one.values?.slice(0, 30).join(' ')}`.toLowerCase().includes(list.search ?? ''));
    const shown = found.filter((one, i) => list.showsAll || i < SHOWN || one.isChosen || [...Object.values(answers), ...answers.unticked.keys()].some(chosen => Object.is(chosen, one)));
    const tools = candidates.length > SHOWN && filter('Column or value', text => change(list, {search: text.trim().toLowerCase()}));
    const more = found.length > SHOWN && footer(button(list.showsAll ? 'Show fewer columns' : `Show all ${found.length} columns`, () => change(list, {showsAll: !list.showsAll})));
    return panel({title, description, tools}, el('div', {class: 'candidates', role: 'group', 'aria-label': title}, shown.map(render), more, others));
  }

  /** @type {(label: string, position: number, offered: Amount[]) => HTMLElement} */
  function operand(label, position, offered) {
    const choose = (/** @type {number} */ i) => ({...aboutAmount, operands: Object.assign([...answers.operands], {[position]: offered[i]})});
    const choices = offered.map((one, i) => [String(i), `${one.name}${one.values ? ` (${examples(one.values)})` : ''}${answers.operands[1 - position] ? ` gives ${total({...answers, ...choose(i)}).total}` : ''}`]);
    const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => change(answers, choose(Number(event.target.value)));
    return field(label, select([['-1', 'Choose a column'], ...choices], String(offered.findIndex(one => one === answers.operands[position])), {onchange}));
  }

  /**
   * Previews a choice of time: the range of dates, and the totals of up to three months.
   * @param {Answers} given
   */
  function months(given) {
    const [days, rows, add] = [daysOf(given) ?? [], tickedRows(sheet, given), adder(sheet, given)];
    const dates = [...new Set(rows.map(row => days[row]))].filter(Boolean).sort();
    const all = [...new Set(dates.map(date => date.slice(0, 7)))];
    const some = all.length > 3 ? [all[0], all[all.length - 1]] : all;
    return [
      figures({...add(rows), empty: 0, mayMix: false, total: all.length > 0 ? `${rangeName(dates[0], addDays(dates[dates.length - 1], 1), {})}, ${count(all.length, 'month')}` : 'No dates'}),
      some.map(month => el('small', {}, `${month}: ${add(rows.filter(row => days[row].startsWith(month))).total}`)),
    ];
  }

  /** @type {(customer: Column, add: ReturnType<typeof adder>) => HTMLElement} */
  function customerChoice(customer, add) {
    const {name, texts, values} = customer;
    const rows = tickedRows(sheet, answers);
    const shares = [values[0], ...(texts.includes('') ? [''] : [])].map(value => el('small', {}, `${examples([value || '(empty)'])}: ${add(rows.filter(row => texts[row] === value)).total}`));
    return choice({customer}, name, examples(values), () => [el('strong', {}, count(new Set(rows.map(row => texts[row]).filter(Boolean)).size, 'customer')), shares]);
  }

  /** @type {(column: Column, add: ReturnType<typeof adder>) => HTMLElement} */
  function ticks(column, add) {
    const [off, rows] = [answers.unticked.get(column) ?? [], tickedRows(sheet, answers, column)];
    /** @param {string[]} toggled */
    function toggle(toggled) {
      const unticked = new Map([...answers.unticked.set(column, column.values.filter(value => off.includes(value) !== toggled.includes(value)))].filter(([, values]) => values.length > 0));
      change(answers, {unticked, rows: unticked.size === 0 ? 'all' : answers.rows === 'ticked' || answers.rows === 'others' ? answers.rows : 'listed'});
    }
    const boxes = column.values.map(value => {
      const own = rows.filter(row => column.texts[row] === value);
      return option({type: 'checkbox', checked: !off.includes(value), onchange: () => toggle([value])}, value || '(empty)', answers.amount ? count(own.length, 'row') : '', add(own).total);
    });
    return el('div', {class: 'ticks', role: 'group', 'aria-label': column.name, 'data-key': column.path}, toolbar(el('h3', {}, column.name), boxes.length > 3 && button('Invert', () => toggle(column.values))), boxes);
  }

  /** @param {Extra[]} extras */
  function defined(extras = extrasFor(answers)) {
    const ticked = extras.filter(one => isTicked(one, answers));
    const inFileOrder = definitionOf(stream, sheet, answers, ticked, orders);
    return inFileOrder.leftOut.length > 0 ? definitionOf(stream, sheet, answers, largestFirst(ticked), orders) : inFileOrder;
  }

  function otherTotals() {
    const extras = extrasFor(answers);
    const [{leftOut}, {counted}] = [defined(extras), total(answers)];
    const units = extras.filter(one => isTicked(one, answers) && !leftOut.includes(one) && !one.currency && !one.column.isDuration).map(otherUnit);
    const description = 'Which other columns should the view add up? A cell without digits adds nothing, and its row still counts.';
    const candidates = extras.map(extra => ({name: extra.column.name, isChosen: isTicked(extra, answers), extra}));
    const ids = orders.id && new Set(counted.map(row => orders.id?.texts[row]).filter(Boolean));
    const onchange = () => change(answers, {countsOrders: !answers.countsOrders});
    const orderCount = ids && option({type: 'checkbox', checked: answers.countsOrders, onchange}, 'The number of orders', `Counts each ${orders.id?.name} once. Customers cannot verify it in a supplement`, answers.countsOrders && number(ids.size));
    return (extras.length > 0 || ids) && question('Other totals', description, candidates, ({extra}) => otherTotal(extra, counted, leftOut.includes(extra)), orderCount, units.length > 0 && form('/units', units));
  }

  /** @type {(extra: Extra, rows: number[], lacksRoom: boolean) => HTMLElement} */
  function otherTotal(extra, rows, lacksRoom) {
    const checked = isTicked(extra, answers);
    const result = lacksRoom ? badge('warning', 'Left out: the view is full') : checked && totalOf(extra, sheet, answers, rows);
    return option({type: 'checkbox', checked, onchange: () => change(answers, {extras: answers.extras.set(extra.column, !checked)})}, extra.column.name, extra.doubt ?? '', result);
  }

  /** @param {Extra} extra */
  function otherUnit({column, unit}) {
    const oninput = (/** @type {{target: HTMLInputElement}} */ event) => change(answers, {units: answers.units.set(column, event.target.value)});
    return keyed(`/unit/${column.name}`, field(`Unit of ${column.name} (optional)`, input('otherUnit', {value: unit, required: false, maxlength: 16, oninput})));
  }

  async function save() {
    const [view, {json}] = [name.trim(), defined()];
    const draft = /** @type {Draft} */ (draftOf(json));
    const chart = amountOf(answers)?.isDuration && nameFor(draft, 'hours');
    await saveView(tab, view, json);
    if (chart) {
      await send('PUT', path('views', view, 'formulas', chart), {formula: hoursFormula(draft.values[0].name)});
    }
    // The time of loading would give a single bar, and a log without amounts is about who did something.
    const grouping = answers.customer && (answers.time ? !answers.amount && {by: 'key'} : {window: ALL_TIME, by: 'key'});
    location.hash = addressOf({view, window: windowFor(sheet, answers), ...(chart && {chart}), ...grouping});
  }

  function draw() {
    const {amount, inCents, currency, time, isUtc, zone, customer, rows, unticked} = answers;
    const add = adder(sheet, answers);
    const asksZone = Boolean(time?.lacksOffset) && zone !== 'UTC';
    const given = {amount: amountOf(answers), currency: amount ? currency : null, time, 'time zone': zone && zoneOf(zone) ? asksZone && isUtc : undefined, customer, rows: tickedRows(sheet, answers).length > 0 ? rows : undefined};
    const open = Object.entries(given).flatMap(([title, answer]) => (answer === undefined ? [title] : []));
    const scope = sheet.isSample ? `only the latest ${count(keys.texts.length, 'row')}` : `all ${count(keys.texts.length, 'row')}`;
    const zoneInput = input('zone', {value: zone, list: 'zones', onchange: (/** @type {{target: HTMLInputElement}} */ event) => change(answers, {zone: event.target.value.trim()})});
    const lines = !orders.id && linesOf(sheet);
    const isNumber = amount && !given.amount?.isDuration;
    const unitInput = input('unit', {value: answers.unit, required: false, maxlength: 16, oninput: (/** @type {{target: HTMLInputElement}} */ event) => change(answers, {unit: event.target.value})});
    const edit = () => (location.hash = addressOf({show: 'editor', name, definition: JSON.stringify(JSON.parse(defined().json))}));
    tab.show(
      head(),
      sheet.isSample && notice('warning', `These totals and values come from a sample: ${scope}. The view will count the whole stream.`),
      lines && keyed('/lines', notice('info', `This view counts whole rows, so it cannot group by what is in ${lines}. For totals by product, load the file into a new stream with the option “${OPTIONS.lines.label}” set to ${lines}.`)),
      question('Amount', 'Which column do you want to add up?', amounts, one => choice(withAmount(one), one.name, examples(one.values)), [
        COMBINATIONS.filter(one => (one.takesSign ? numeric.length > 0 && signs.length > 0 : numeric.length > 1)).map(one => [
          choice({amount: one, ...aboutAmount}, one.name, '', it => one === amount && given.amount && figures(total(it))),
          one === amount && form(`/${one.name}`, one.labels.map((label, i) => operand(label, i, one.takesSign && i > 0 ? signs : numeric.filter(it => canCombine(one, it, answers.operands[1 - i]))))),
        ]),
        choice({amount: null, ...aboutAmount}, 'Only count the rows'),
        isNumber && (inCents || given.amount?.numbers.every(one => !one?.scale)) && form('/cents', checkbox('The amounts are in cents, so divide them by 100', {checked: inCents, onchange: () => change(answers, {inCents: !inCents})})),
      ]),
      usesAny([...orders.once, ...orders.repeated], answers) && keyed('/order', notice('info', 'This amount is for a whole order, so the view will not group it by product. For totals by product, choose an amount of the lines, such as Quantity × price.')),
      isNumber && currencies.length > 0 && question('Currency', 'Which column has the currency of this amount? Each currency gets its own total, and a new one is rejected until you add it to the view.', ranked(currencies, one => likeness(one.name, [amount, ...answers.operands].map(part => part?.name).join(' '))), one => choice({currency: one}, one.name, examples(one.values)), [
        choice({currency: null}, 'None: add up all rows', 'Only if the amount is in one currency already, or is no money'),
      ]),
      isNumber && currency === null && panel({title: 'Unit'}, form('/unit', field('Unit (optional)', unitInput, 'Such as USD or kWh. You and your customers see it beside the totals'))),
      question('Time', 'Which time decides the month of a row?', times, one => choice(withTime(one), one.name, examples(one.values), months), [
        choice({time: null}, 'The time of loading', 'If your date column is missing here, undo the load, and load the file with its date format', () => ''),
        form('/zone', [field('Time zone', zoneInput, 'Days and months begin in this zone, such as Europe/Berlin'), el('datalist', {id: 'zones'}, ['UTC', ...Intl.supportedValuesOf('timeZone')].map(value => el('option', {value})))]),
      ]),
      asksZone && question('Time zone', `In which zone is ${time?.name} written? If in neither, enter its zone above.`, [], String, choice({isUtc: false}, zone, '', months), choice({isUtc: true}, 'UTC', '', months)),
      question('Customer', 'Whom is a row about? A statement has a line for each customer or user.', customers, one => customerChoice(one, add), keys.values.length === 0 && choice({customer: null}, 'No customer')),
      question('Rows', 'Which rows count? Untick those that do not, such as voided payments.', states, one => ticks(one, add), [
        unticked.size === 0 && choice({rows: 'all'}, 'All rows'),
        unticked.size > 0 && [
          choice({rows: 'listed'}, 'Reject new values', 'A new value in a later file is rejected until you add it to the view’s filter'),
          choice({rows: 'ticked'}, 'Only the ticked values', 'A new value in a later file is left out'),
          choice({rows: 'others'}, 'All but the unticked values', 'A new value in a later file counts'),
        ],
      ]),
      given.amount !== undefined && otherTotals(),
      panel({title: 'View', tools: button('Edit the definition first', edit, {disabled: open.length > 0})}, form('/name', field('Name', input('name', {value: name, oninput: (/** @type {{target: HTMLInputElement}} */ event) => (name = event.target.value)}), 'Such as sales. You choose the title that a customer sees when you create their link'))),
      el(
        'div',
        {class: 'panel saving', 'data-key': '/saving'},
        el('div', {class: 'verdict', role: 'status'}, toolbar(figures(total(answers))), hint(open.length > 0 ? `Still to answer: ${open.join(', ')}` : `From ${number(tickedRows(sheet, answers).length)} of ${scope}`)),
        button('Save view', tab.action(save), {class: 'primary', disabled: open.length > 0}),
      ),
    );
    /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('.editor [name=unit]')).forEach(box => (box.value = answers.unit));
    // A box that the user has touched no longer follows its attribute.
    /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('.candidate input')).forEach(box => (box.checked = box.defaultChecked));
  }

  draw();
}
