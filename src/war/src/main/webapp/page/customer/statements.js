/** The list of a view's statements. */

import {el} from '../dom.js';
import {table} from '../table.js';
import {empty, panel} from '../ui.js';
import {fitted} from '../views/views/lines.js';
import {badges} from '../views/views/marks.js';
import {addressWith} from './address.js';
import {Listing} from './listing.js';
import {dayOf, holderOf, valueColumns} from './names.js';
import {csvButton, marksOf, statementTitle, verifyButton} from './statement.js';

/** @import {Column} from '../table.js' */
/** @import {Statement} from '../views/views/marks.js' */
/** @import {Period} from '../views/views/periods.js' */
/** @import {Portal} from './main.js' */

const PERIODS = 7;

/** @type {(portal: Portal, draw: () => void) => {render(): HTMLElement}} */
export function statements(portal, draw) {
  const {tab, view, definition, scope} = portal;
  /** @type {Listing<Period>} */
  const periods = new Listing(tab, new URLSearchParams({view, show: 'periods', state: 'closed'}), PERIODS, draw);

  /** @param {Statement} statement */
  const link = ({period, number}) => addressWith({period, statement: String(number)});

  /** @param {Statement} one a file proves one key's line, so several keys are verified on the statement's page */
  const actions = one => [csvButton(tab, one), ' ', scope.keys.length === 1 && verifyButton(portal, one, {...one, key: scope.keys[0]})];

  /** @param {Statement} statement */
  const rejectedIn = ({period}) => periods.items.find(one => one.period === period)?.rejected;

  function render() {
    const all = periods.items.flatMap(period => [...period.statements].reverse());
    /** @type {Column<Statement>[]} */
    const columns = [
      ['Period', one => el('a', {href: link(one)}, statementTitle(one, definition))],
      ['Issued', one => dayOf(one.closed, definition.zone)],
      ['Status', one => el('div', {class: 'marks'}, badges(one, marksOf(one, rejectedIn(one))))],
      ...valueColumns(definition, all),
      ['Actions', actions, 'actions screen-only'],
    ];
    const rows = fitted(table(all, {label: 'Statements by period', key: one => `${one.period}/${one.number}`, stacked: true, columns}));
    const none = empty('No statements yet', `A statement is issued after its ${definition.period} has ended.`);
    return panel({title: 'Statements', description: `The signed totals of each ${definition.period} for ${holderOf(scope)}`}, periods.content('The statements', all.length > 0 ? rows : none, none));
  }

  return {render};
}
