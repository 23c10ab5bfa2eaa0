/** The Sinks tab, which lists the sinks. A sink delivers entries to a webhook or a SQL table. */

import {get} from '../../client.js';
import {el} from '../../dom.js';
import {table} from '../../table.js';
import {badge, button, empty, heading, hint, loading, panel} from '../../ui.js';
import {lagText, parkedCount} from '../partitions.js';
import {detail} from './detail.js';
import {create} from './form.js';
import {sinkLink} from './links.js';
import {stateOf, targetOf} from './status.js';

/** @import {View} from '../../view.js' */
/** @import {Sink} from './status.js' */

/**
 * The sinks, or the one that the address names.
 * @param {View} view
 */
export function sinks(view) {
  const name = new URLSearchParams(location.hash.replace(/^[^?]*/, '')).get('sink');
  if (name) {
    detail(view, name);
    return;
  }
  const isAdmin = view.user.may('parley-admin');

  /** @param {Sink[]} [all] */
  function draw(all) {
    view.show(
      heading('Sinks', 'Entries delivered to webhooks and SQL tables', isAdmin && button('New sink', () => create(view), {class: 'primary'})),
      panel({title: 'Sinks', description: `As seen from ${view.user.node}`}, all ? (all.length > 0 ? sinkTable(all) : noSinks(isAdmin)) : loading()),
    );
  }

  draw();
  view.every(2000, async () => draw((await get('sinks', {signal: view.signal})).items));
}

/** @param {Sink[]} all */
const sinkTable = all =>
  table(all, {
    label: 'Sinks',
    key: one => one.name,
    stacked: true,
    columns: [
      ['Name', one => sinkLink(one.name)],
      ['Target', targetOf, 'target'],
      ['State', stateOf],
      ['Node', one => one.node ?? '–'],
      ['Lag', one => lagText(one.lag), 'number'],
      ['Parked', one => parkedCount(one.parked), 'number'],
      ['Last error', lastError, 'fill wide'],
    ],
  });

/** @param {Sink} sink */
function lastError({error, problem, overrun, skipped, lost, unverified}) {
  const hasRecovered = !problem && error?.current === false;
  const text = problem ?? error?.message;
  const marks = [
    unverified && [badge('warning', 'Unverified'), ' '],
    overrun && [badge('warning', 'Entries missed'), ' '],
    skipped && [badge('warning', 'Entries skipped'), ' '],
    lost && [badge('warning', 'Log has lost writes'), ' '],
    hasRecovered && [badge('neutral', 'Recovered'), ' '],
  ];
  return text || overrun || skipped || lost || unverified ? el('span', {class: 'excerpt', title: text}, marks, text) : '–';
}

/** @param {boolean} isAdmin */
function noSinks(isAdmin) {
  if (!isAdmin) {
    return empty('No sinks yet', 'Ask an administrator to create one. A sink appears here if you may read all its streams.');
  }
  const settings = [
    '# A webhook: URL prefixes, and the folder of its secret files',
    'parley.sinks.urls=https://hooks.example.com/',
    'parley.sinks.secrets=/etc/parley/sinks',
    '',
    '# A table: data sources of the server',
    'parley.sinks.data-sources=jdbc/dwh',
  ];
  const advice = empty('No sinks yet', 'First allow the target in the settings of each node, for example:');
  advice.append(el('pre', {}, settings.join('\n')), hint('Then press New sink.'));
  return advice;
}
