/** A period's totals by one field, account or site. */

import {table} from '../table.js';
import {button, empty, panel, select} from '../ui.js';
import {downloadCsv} from '../views/views/csv.js';
import {numericValues} from '../views/views/figures.js';
import {fitted} from '../views/views/lines.js';
import {ALL_TIME, changed, groupValue} from '../views/views/query.js';
import {Listing} from './listing.js';
import {byTitle, dimensionsOf, groupColumn, valueColumns} from './names.js';

/** @import {Total} from '../views/views/query.js' */
/** @import {Portal} from './main.js' */
/** @import {Shown} from './overview.js' */

const PAGE_SIZE = 10;

/**
 * Returns a test for whether the selected entries can be broken down by a name. "site" passes only once an entry is known to have a site.
 * @type {(portal: Pick<Portal, 'tab' | 'scope'>, selection: URLSearchParams, draw: () => void) => (name: string) => boolean}
 */
export function offered({tab, scope}, selection, draw) {
  /** @type {Listing<Total> | false} Two groups are enough to read, because at most one of them stands for "no site". */
  const sites = scope.sites.length === 0 && new Listing(tab, changed(selection, {window: ALL_TIME, by: 'site'}), 2, draw);
  return name => name !== 'site' || !sites || sites.items.some(total => groupValue(total, name) !== null);
}

/** @param {Shown} shown */
export function breakdown({tab, definition, scope, selection, draw}) {
  const dimensions = dimensionsOf(definition, scope);
  if (dimensions.length === 0) {
    return {render: () => undefined};
  }
  const [ranked] = numericValues(definition);
  /** @type {Listing<Total>} */
  const totals = new Listing(tab, changed(selection, {window: ALL_TIME, by: dimensions[0], sort: ranked && `-${ranked}`}), PAGE_SIZE, draw);
  const isOffered = offered({tab, scope}, selection, draw);
  const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => totals.ask({by: event.target.value});

  function render() {
    const by = totals.query.get('by') ?? '';
    const choices = dimensions.filter(isOffered);
    // Without fields or sites, it would only repeat the totals.
    if (choices.length === 0) {
      return undefined;
    }
    const tools = [
      choices.length > 1 && select(choices.map(name => [name, byTitle(name)]), by, {'aria-label': 'Break down', onchange}),
      button('CSV', tab.action(() => downloadCsv(totals.query)), {'aria-label': 'Breakdown as CSV'}),
    ];
    const rows = fitted(table(totals.items, {label: 'Totals by group', stacked: true, columns: [groupColumn(by), ...valueColumns(definition, totals.items)]}));
    return panel({title: 'Breakdown', description: totals.isPartial ? 'Some entries are missing from these figures' : undefined, tools}, totals.content('The breakdown', rows, empty('No entries')));
  }

  return {render};
}
