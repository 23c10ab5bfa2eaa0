/** A view's periods with their statements, and what is still unbilled in one. */

import {el} from '../../dom.js';
import {table} from '../../table.js';
import {capitalised, count, number} from '../../text.js';
import {badge, button, hint, panel, toolbar} from '../../ui.js';
import {lossesOf, needsSupplement, readAccount} from './account.js';
import {closeButton} from './closing.js';
import {csvTools} from './csv.js';
import {lineColumns} from './lines.js';
import {badges, marksOf, missingList, statementAddress, titleOf} from './marks.js';
import {addressOf, listOf} from './query.js';
import {Results} from './results.js';
import {readable, unusualDays, wallTime} from './times.js';

/** @import {Definition} from './draft.js' */
/** @import {Column} from '../../table.js' */
/** @import {Tone} from '../../ui.js' */
/** @import {Account} from './account.js' */
/** @import {Context, Section} from './detail.js' */
/** @import {Line} from './lines.js' */
/** @import {Statement} from './marks.js' */
/** @typedef {{period: string, start: string, end: string, state: string, partial?: boolean, account?: Account, billed: number, unbilled: number, credits?: number, rejected: number, due?: string, overdue: boolean, missing: string[], statements: Statement[], definition?: Definition, unbilledValues?: Record<string, string | null>, omission?: string, warnings?: string[]}} Period */

/** @type {Record<string, Tone>} */
const TONES = {open: 'info', waiting: 'warning', closed: 'good'};

/** @type {(context: Context) => Section} */
export function periods({tab, query, definition, isReady, draw}) {
  /** @type {Results<Period>} */
  const results = new Results(tab, query, {pageSize: 50, isReady, draw});
  const view = query.get('view') ?? '';
  const zone = definition.zone ?? 'UTC';

  /** @type {(entries: number, where: Record<string, string>) => unknown} */
  const linked = (entries, where) => (entries > 0 ? el('a', {href: addressOf({view, ...where})}, number(entries)) : '0');

  /** @param {Period} period */
  async function showAccount(period) {
    const title = `Account of ${period.period}`;
    const {content} = await readAccount(view, period, tab.signal);
    const dialog = tab.modal(title, el('div', {class: 'form'}, el('h2', {}, title), content, toolbar(button('Done', () => dialog.close()))));
  }

  /** @type {Column<Period>[]} */
  const columns = [
    ['Period', nameOf],
    ['State', stateOf, 'text'],
    ['Statements', one => (one.statements.length > 0 ? one.statements.map(statementLink) : one.state === 'excluded' ? hint(`Statements begin with ${definition.since}`) : '–'), 'fill'],
    ['Billed', one => number(one.billed), 'number'],
    ['Unbilled', one => (one.state === 'excluded' ? '–' : [linked(one.unbilled, {show: 'unbilled', period: one.period}), one.credits ? hint(`with ${count(one.credits, 'credit')}`) : undefined]), 'number'],
    ['Rejected', one => linked(one.rejected, {show: 'rejected'}), 'number'],
    ['Due', ({due}) => (due ? el('time', {datetime: due, title: due}, readable(wallTime(due, zone)).slice(0, 16)) : '–')],
    ['Actions', actions, 'actions'],
  ];

  /** @param {Period} period */
  function nameOf({period, start, end}) {
    const days = start && unusualDays(definition.period ?? '', start, end);
    return [el('strong', {}, period), days && hint(days)];
  }

  /** @param {Period} one */
  function actions(one) {
    if (one.state === 'excluded') {
      return undefined;
    }
    const mayClose = tab.user.may('parley-admin') && (one.state !== 'closed' || needsSupplement(one));
    return [button('Account', tab.action(() => showAccount(one))), ' ', mayClose && closeButton(tab, view, one, () => results.refresh())];
  }

  const closes = definition.grace ? `by itself after a grace of ${definition.grace}` : 'only on request';
  return {
    render: () => [
      results.notes(),
      panel(
        {title: 'Periods', description: `Each ${definition.period} closes ${closes}. Times are in ${zone}${definition.periodStart?.time ? `, and a day begins at ${definition.periodStart.time}` : ''}.`},
        results.content(table(results.items, {label: 'Periods and their statements', key: one => one.period, stacked: true, columns}), 'No periods yet', 'A period appears with its first entry.'),
      ),
    ],
    poll: () => results.poll(),
  };
}

/** @param {Period} period */
const stateOf = ({state, overdue, missing, partial, account}) => [
  el('div', {class: 'marks'}, badge(TONES[state] ?? 'neutral', capitalised(state)), overdue && badge('bad', 'Overdue'), partial && badge('warning', 'Partial', 'Entries may have been lost before they could be billed')),
  lossesOf(account) && hint(`Not billed: ${lossesOf(account)}`),
  missing.length > 0 && hint(`Waits for ${missingList(missing)}`),
];

/** @param {Statement} statement */
const statementLink = statement => el('div', {class: 'marks'}, el('a', {href: statementAddress(statement)}, titleOf(statement)), badges(statement, marksOf(statement)));

/** @type {(context: Context) => Section} */
export function unbilled({tab, query, definition, isReady, draw}) {
  /** @type {Results<Line>} */
  const results = new Results(tab, query, {pageSize: 500, isReady, draw});
  const columns = () => lineColumns(definition, listOf(query, 'by'), results.items);
  return {
    render: () => [
      results.notes(),
      panel(
        {title: `Unbilled in ${query.get('period')}`, description: 'What the period’s next statement would hold. These figures can still change.', tools: [results.mark(), csvTools(tab, query, isReady())]},
        results.content(table(results.items, {label: 'Unbilled totals', columns: columns()}), 'Nothing is unbilled', 'Every counted entry of this period is in a statement.'),
      ),
    ],
    poll: () => results.poll(),
  };
}
