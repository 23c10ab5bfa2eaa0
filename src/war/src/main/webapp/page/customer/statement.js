/** One statement, laid out as a document. */

import {get} from '../client.js';
import {el} from '../dom.js';
import {table} from '../table.js';
import {count} from '../text.js';
import {button, facts, heading, loading, panel, select} from '../ui.js';
import {downloadCsv} from '../views/views/csv.js';
import {aligned, tile} from '../views/views/figures.js';
import {fitted, lineNotes} from '../views/views/lines.js';
import {badges, explained} from '../views/views/marks.js';
import {changed, parametersOf, routeOf, totalsAddress} from '../views/views/query.js';
import {readAllLines, readSoFar} from '../views/views/requests.js';
import {rangeName} from '../views/views/times.js';
import {address, addressWith, go} from './address.js';
import {offered} from './breakdown.js';
import {byTitle, cheapValue, dayOf, dimensionsOf, groupColumn, holderOf, labelOf, pageTitle, periodTitle, valueColumns} from './names.js';
import {Part} from './part.js';

/** @import {Column} from '../table.js' */
/** @import {View} from '../view.js' */
/** @import {Definition} from '../views/views/draft.js' */
/** @import {Line} from '../views/views/lines.js' */
/** @import {Mark, Statement} from '../views/views/marks.js' */
/** @import {Whole} from '../views/views/statement.js' */
/** @import {Portal} from './main.js' */
/** @import {ShownLine} from './verify.js' */

/** @type {Mark} */
const PROVISIONAL = {label: 'Provisional', tone: 'warning', text: 'This statement is not confirmed yet, and may still be replaced.'};
/** @type {Mark} */
const PARTIAL = {label: 'Partial', tone: 'warning', text: 'These figures may lack entries that are no longer stored.'};
/** @type {Mark} */
const UNKNOWN_KEY = {label: 'Entries may be left out', tone: 'warning', text: 'The figures of this period may leave out entries whose customer is not known yet.'};

/** @type {(statement: Statement, uncounted?: number) => Mark[]} `uncounted` is the number of entries that the whole period leaves out, because a link does not get it by statement */
export function marksOf({status, partial}, uncounted = 0) {
  /** @type {(Mark | false)[]} */
  const marks = [
    status !== 'final' && PROVISIONAL,
    partial && PARTIAL,
    uncounted > 0 && {label: 'Entries left out', tone: 'warning', text: `The figures of this period leave out ${count(uncounted, 'entry', 'entries')} that could not be counted.`},
  ];
  return marks.filter(mark => mark !== false);
}

/** @type {(statement: Statement, definition: Definition) => string} */
export const statementTitle = (statement, definition) => `${periodTitle(statement, definition)}${statement.number > 1 ? `, statement ${statement.number}` : ''}`;

/** @type {(statement: {view: string, period: string, number: number | string}, by?: string) => URLSearchParams} */
const queryOf = ({view, period, number}, by = '') => new URLSearchParams({view, show: 'statement', period, number: String(number), by});

/** @type {(tab: View, statement: Statement, by?: string) => HTMLElement} */
export const csvButton = (tab, statement, by) => button('CSV', tab.action(() => downloadCsv(queryOf(statement, by))));

/**
 * The verifier is large, so it is loaded only on demand. A signed line has all values and fields, so a link that hides some cannot verify it.
 * @type {(portal: Portal, statement: Statement & {narrowed?: boolean}, line: ShownLine, attributes?: object) => HTMLElement | false}
 */
export const verifyButton = (portal, statement, line, attributes) =>
  !statement.narrowed && button('Verify', portal.tab.action(async () => (await import('./verify.js')).verify(portal, statement, line, statementTitle(statement, portal.definition))), attributes);

/** @param {Portal} portal */
export async function statementPage(portal) {
  const {tab, issuer, view, scope} = portal;
  const by = address().get('by') ?? '';
  const query = queryOf({view, period: address().get('period') ?? '', number: address().get('statement') ?? ''}, by);
  const hasOneKey = scope.keys.length === 1;

  /** @type {(limit: number, after?: string) => Promise<Whole>} */
  const read = (limit, after) => get(`${routeOf(query)}?${changed(new URLSearchParams(parametersOf(query)), {limit: String(limit), after})}`, {signal: tab.signal});

  /** @type {Whole | undefined} */
  let whole;
  /** @type {ReturnType<typeof offered> | undefined} */
  let isOffered;
  let uncounted = 0;
  let hasUnknownKey = false;
  /** @type {Part | undefined} */
  let omissions;
  const part = new Part(tab, load, draw);

  async function load() {
    if (whole?.status !== 'final') {
      whole = await readAllLines(read);
    }
    const period = new URLSearchParams({view, from: whole.start, to: whole.end});
    isOffered ??= offered(portal, period, draw);
    omissions ??= new Part(tab, () => loadOmissions(period), draw);
    return whole.status !== 'final';
  }

  /** @param {URLSearchParams} period */
  async function loadOmissions(period) {
    const {remarks} = await readSoFar(totalsAddress(period, {values: cheapValue(portal.definition)}), true, tab.signal);
    uncounted = (remarks.omitted?.rejected ?? 0) + (remarks.omitted?.conflicts ?? 0);
    hasUnknownKey = remarks.omitted?.unknownKey === true;
    return remarks.isEarly;
  }

  function draw() {
    const back = el('a', {href: addressWith({statement: undefined, by: undefined}), class: 'back screen-only'}, 'Back to the overview');
    tab.show(back, part.problem('The statement') ?? (whole ? sheet(whole) : loading()));
  }

  /** @param {Whole} statement */
  function sheet(statement) {
    const {definition, start, end, closed, id, values, number} = statement;
    const marks = [...marksOf(statement, uncounted), ...(hasUnknownKey ? [UNKNOWN_KEY] : [])];
    const about = number > 1 ? 'Late entries and corrections since the period’s previous statement' : pageTitle(view);
    const tools = [csvButton(tab, statement, by), button('Print', () => print()), hasOneKey && verifyButton(portal, statement, {...statement, key: scope.keys[0]}, {class: 'primary'})];
    const details = {From: issuer, For: holderOf(scope), Period: rangeName(start, end, definition), Issued: dayOf(closed, definition.zone), Status: badges(statement, marks), Reference: el('code', {}, id)};
    return el(
      'div',
      {class: 'stack statement', 'data-key': '/statement'},
      heading(`Statement for ${statementTitle(statement, definition)}`, about, tools),
      explained(marks),
      omissions?.problem('Whether entries were left out'),
      el('div', {class: 'panel form'}, facts(details)),
      el('div', {class: 'tiles'}, Object.entries(aligned(definition.values, [statement, ...statement.items])).map(([name, how]) => tile(labelOf(name), values[name], how))),
      lines(statement),
    );
  }

  /** @param {Whole} statement */
  function lines(statement) {
    const {definition, items} = statement;
    const split = by ? [by] : [];
    /** @type {Column<Line>[]} */
    const columns = [...(hasOneKey && by ? split : ['key', ...split]).map(groupColumn), ...valueColumns(definition, [statement, ...items])];
    if (items.some(line => line.credited)) {
      columns.push(['Credited entries', line => line.credited ?? 0, 'number']);
    }
    if (!hasOneKey && !by && !('narrowed' in statement)) {
      columns.push(['Actions', line => line.key && verifyButton(portal, statement, {...line, key: line.key}), 'actions screen-only']);
    }
    const choices = dimensionsOf(definition, scope).filter(name => name !== 'key' && (name === by || isOffered?.(name))).map(name => [name, byTitle(name)]);
    const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => go({by: event.target.value || undefined});
    return panel(
      {title: 'Lines', tools: choices.length > 0 && select([['', 'By account'], ...choices], by, {id: 'by', 'aria-label': 'Break down', onchange})},
      fitted(table(items, {label: 'Lines of the statement', stacked: true, columns})),
      lineNotes(statement, split),
    );
  }

  draw();
  await part.firstLoad;
}
