/** One statement as a page of its own, for all keys or for one. */

import {Refusal, get} from '../../client.js';
import {el} from '../../dom.js';
import {table} from '../../table.js';
import {count, number} from '../../text.js';
import {button, checkbox, empty, facts, field, heading, input, keyed, notice, panel, submit} from '../../ui.js';
import {accountTable} from './account.js';
import {csvTools} from './csv.js';
import {labelOf} from './labels.js';
import {figureColumns, fitted, lineColumns, lineNotes} from './lines.js';
import {badges, explained, marksOf, statementAddress, titleOf} from './marks.js';
import {addressOf, listOf, parametersOf, routeOf} from './query.js';
import {readAllLines, readFile, saveFile} from './requests.js';
import {readable, wallTime} from './times.js';

/** @import {FileContent} from './requests.js' */
/** @import {View} from '../../view.js' */
/** @import {Definition} from './draft.js' */
/** @import {Line} from './lines.js' */
/** @import {Mark, Statement} from './marks.js' */
/** @typedef {Statement & {definition: Definition, hash: string, opened?: string, repeats: number, items: Line[], erased: number, next?: string}} Whole */

const FORMULAS = 'The files have formulas that may show other customers’ names or prices. Only the signed totals leave them out.';

/**
 * Whether a formula could single out a customer, for which it needs a CASE, a NULLIF or a comparison with a text.
 * @param {Definition} definition
 */
const isSelective = ({computed = {}, filter = ''}) => [...Object.values(computed), filter].some(text => /\b(case|nullif)\b|([=>]|\b(in|i?like|from))[\s(]*'/i.test(text));

const POLL_MILLIS = 2000;

/**
 * @param {View} tab
 * @param {URLSearchParams} query
 */
export function statementPage(tab, query) {
  const view = query.get('view') ?? '';
  const key = query.get('key') || undefined;
  const by = listOf(query, 'by').filter(name => name !== 'key');
  const back = () => el('a', {href: addressOf({view, show: 'periods'}), class: 'screen-only'}, 'All periods');

  /** @type {Whole | undefined} */
  let whole;
  let isInvalid = false;

  /** @param {unknown[]} content */
  const showInstead = (...content) => tab.show(heading(`${view}: ${query.get('period')}`, 'Statement', back()), content);

  /** @type {(limit: number, after?: string) => Promise<Whole>} */
  const read = (limit, after) =>
    get(`${routeOf(query)}?${new URLSearchParams([...parametersOf(query), ['limit', String(limit)], ...(after ? [['after', after]] : [])])}`, {signal: tab.signal});

  async function poll() {
    if (isInvalid || whole?.status === 'final') {
      return;
    }
    try {
      const now = whole && (await read(1));
      if (!now || now.id !== whole?.id || now.status !== whole.status) {
        whole = undefined;
        showInstead(empty('Loading…'));
        // Nothing is shown before the last page, so that nobody prints a part.
        whole = await readAllLines(read, lines => showInstead(empty('Loading…', `${count(lines, 'line')} so far`)));
        draw(whole);
      }
    } catch (failure) {
      // An unknown or forbidden statement is no outage, so it gets no banner.
      if (!(failure instanceof Refusal && [400, 403, 404].includes(failure.status))) {
        throw failure;
      }
      whole = undefined;
      isInvalid = failure.status === 400;
      const unsplit = by.length > 0 && el('p', {}, el('a', {href: addressOf(new URLSearchParams([...query].filter(([name]) => name !== 'by')))}, 'Show it without the split'));
      showInstead(notice('bad', failure.message, unsplit));
    }
  }

  /** @param {Whole} statement */
  function draw(statement) {
    // The number of erased lines is about other keys.
    const marks = marksOf(statement, key ? 0 : statement.erased);
    const title = `${view}: ${statement.period}, ${titleOf(statement).toLowerCase()}`;
    const print = button('Print', () => window.print(), {class: 'primary'});
    tab.show(
      el(
        'div',
        {class: 'stack statement', 'data-key': '/statement'},
        heading(title, key ? `For the key ${key}` : 'For all keys', badges(statement, marks), back(), print),
        explained(marks),
        selection(statement),
        panel({title: 'Details'}, el('div', {class: 'form'}, details(statement, !key))),
        !key && panel({title: 'Totals of all keys'}, fitted(table([statement], {label: 'Totals', columns: figureColumns(statement.definition, [statement, ...statement.items])}))),
        !key && statement.account && panel({title: 'Account', description: `What had become of the entries that no earlier statement has read${statement.credited ? '. A credit moves an entry from Billed to Voided' : ''}`}, fitted(accountTable(statement.account))),
        lines(statement, title, marks),
      ),
    );
  }

  /** @param {Whole} statement */
  function selection(statement) {
    /** @param {Event} event */
    function onsubmit(event) {
      event.preventDefault();
      const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
      const chosen = [['key', String(form.get('key'))], ['by', form.getAll('by').join(',')]];
      location.hash = statementAddress(statement, Object.fromEntries(chosen.filter(([, value]) => value)));
    }
    const boxes = ['stream', 'site', ...Object.keys(statement.definition.fields ?? {})].map(name => checkbox(labelOf(statement.definition, name), {name: 'by', value: name, checked: by.includes(name)}));
    return el(
      'form',
      {class: 'panel form selection screen-only', 'data-key': '/selection', onsubmit},
      el(
        'div',
        {class: 'choices'},
        field('Key', input('key', {required: false, value: key, placeholder: 'All keys', autocapitalize: 'off', spellcheck: 'false'})),
        el('fieldset', {}, el('legend', {}, 'Split by'), el('div', {}, boxes)),
        el('div', {class: 'end'}, submit('Show')),
      ),
    );
  }

  /** @type {(statement: Whole, title: string, marks: Mark[]) => HTMLElement} */
  function lines(statement, title, marks) {
    const {definition, items} = statement;
    const link = (/** @type {string} */ one) => el('a', {href: statementAddress(statement, {key: one})}, one);
    const columns = lineColumns(definition, by, items, key ? undefined : link);
    const rows = fitted(table(items, {label: 'Lines by key', columns}));
    // It is repeated with the header, so that each printed sheet says what it belongs to.
    const running = [title, ...marks.map(mark => mark.label)].join(' · ');
    rows.querySelector('thead')?.prepend(el('tr', {class: 'print-only'}, el('td', {colspan: columns.length}, running)));

    const files = key && items.length > 0 && [
      fileButton('Download signed totals', statement, key, 'totalsOnly'),
      fileButton('Download file', statement, key),
      fileButton('Download file with entries', statement, key, 'entries'),
      fileButton('Download it as .gz', statement, key, 'entries', true),
    ];
    const none = key ? empty('No line for this key', 'The statement has no entry with this key, or its line was erased.') : empty('No lines');
    return panel(
      {title: 'Lines', tools: el('div', {class: 'toolbar screen-only'}, files, csvTools(tab, query, true))},
      files && isSelective(definition) && el('div', {class: 'screen-only'}, notice('warning', FORMULAS)),
      items.length > 0 ? rows : none,
      lineNotes(statement, by),
    );
  }

  /** @type {(label: string, statement: Statement, key: string, content?: FileContent, compressed?: boolean) => HTMLElement} */
  function fileButton(label, statement, key, content, compressed = false) {
    const progress = (/** @type {string} */ text) => tab.toast('good', `Downloading… ${text}`);
    const download = async () => saveFile(statement, await readFile(statement, key, content, progress), compressed);
    return keyed(label, button(label, tab.action(download), {title: `Its receiver can verify it, and ${content === 'totalsOnly' ? 'sees no' : 'sees the view’s'} formulas${content === 'entries' ? ' and every column of the entries' : ''}`}));
  }

  showInstead(empty('Loading…'));
  tab.every(POLL_MILLIS, poll);
}

/** @type {(statement: Whole, allKeys: boolean) => HTMLElement} */
function details({definition, start, end, closed, node, by, id, opened, keys, rejected, repeats, hash}, allKeys) {
  const zone = definition.zone ?? 'UTC';
  const time = (/** @type {string} */ at) => readable(wallTime(at, zone));
  return facts({
    From: time(start),
    'Until, exclusive': time(end),
    'Time zone': zone,
    Closed: `${time(closed)} at ${node}`,
    ID: el('code', {}, id),
    Opened: opened,
    ...(allKeys && {'Closed by': by ?? 'The schedule', Keys: number(keys), 'Rejected entries': number(rejected), 'Hash of the lines': el('code', {}, hash)}),
    ...(allKeys && repeats > 0 && {'Repeats of entries billed earlier': number(repeats)}),
  });
}
