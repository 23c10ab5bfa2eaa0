/** Downloading a whole result as CSV. */

import {call} from '../../client.js';
import {save} from '../../payload.js';
import {button, keyed, notice, select, toolbar} from '../../ui.js';
import {omissionOf} from './advice.js';
import {isBilling, parametersOf, routeOf, sectionOf} from './query.js';

/** @import {View} from '../../view.js' */

const SEPARATORS = Object.entries({comma: 'Commas', semicolon: 'Semicolons, decimal comma', tab: 'Tabs'});
const TIMEOUT = 3_600_000;

/** Spreadsheets expect semicolons where numbers have a decimal comma. */
let separator = (0.5).toLocaleString().includes(',') ? 'semicolon' : 'comma';

/** @type {(tab: View, query: URLSearchParams, enabled: boolean) => HTMLElement} */
export function csvTools(tab, query, enabled) {
  const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => (separator = event.target.value);
  return keyed(
    '/csv',
    toolbar(select(SEPARATORS, separator, {'aria-label': 'CSV separator', onchange}), button('Download CSV', tab.action(() => downloadCsv(query, tab)), {disabled: !enabled})),
  );
}

/**
 * Totals that leave something out get a file name that says so.
 * @param {URLSearchParams} query
 * @param {View} [tab] asks the user before that
 */
export async function downloadCsv(query, tab) {
  const section = sectionOf(query);
  let name = [query.get('view'), isBilling(query) && query.get('period'), section === 'statement' ? query.get('number') : section].filter(Boolean).join('-');
  const parameters = new URLSearchParams([...parametersOf(query), ['separator', separator]]);
  if (section === 'statement') {
    parameters.set('ids', 'true');
  }
  const read = () => call('GET', `${routeOf(query)}?${parameters}`, {headers: {Accept: 'text/csv'}, timeout: TIMEOUT});
  const response = await read().catch(async failure => {
    const omission = omissionOf(failure);
    if (!omission) {
      throw failure;
    }
    await tab?.confirm('Download partial totals', notice('warning', omission));
    parameters.set('partial', 'true');
    name += '-partial';
    return read();
  });
  // The status is sent before the rows. After a later failure the node ends in mid-line and hangs up, which a proxy may hide.
  const file = await response.blob().catch(() => undefined);
  if (!file || !(await file.slice(-1).text()).endsWith('\n')) {
    throw new Error('The download broke off, so no file was saved. Try again.');
  }
  save(file, `${name}.csv`);
  return `Downloaded ${name}.csv.`;
}
