/** The screen of one sink: its state, its parked entries and its definition. */

import {Refusal, get, path, send} from '../../client.js';
import {el} from '../../dom.js';
import {List} from '../../list.js';
import {number, seconds} from '../../text.js';
import {facts, heading, hint, keyed, loading, notice, panel, stat, timestamp} from '../../ui.js';
import {parkedPanel} from '../parked.js';
import {lagStat} from '../partitions.js';
import {adminTools} from './actions.js';
import {FORMATS, notices, stateOf, targetOf} from './status.js';

/** @import {View} from '../../view.js' */
/** @import {GroupApi} from '../group.js' */
/** @import {Parked} from '../parked.js' */
/** @import {Sink, Webhook} from './status.js' */

const PARKED_PAGE_SIZE = 20;

/**
 * A deleted or forbidden sink is no outage, so it gets no banner.
 * @param {unknown} failure
 */
function refusalOf(failure) {
  if (failure instanceof Refusal && [400, 403, 404].includes(failure.status)) {
    return failure.message;
  }
  throw failure;
}

/**
 * One sink, with its parked entries.
 * @param {View} view
 * @param {string} name
 */
export function detail(view, name) {
  const base = path('sinks', name);
  /** @type {GroupApi} */
  const api = {
    read: where => get(base + where, {signal: view.signal}),
    change: (method, where, body) => send(method, base + where, body).finally(() => void poll()),
  };
  /** @type {List<Parked>} */
  const parked = new List(view, `${base}/parked`, draw, {pageSize: PARKED_PAGE_SIZE});
  const renderParked = parkedPanel(view, api, parked, draw, 'sink');
  /** @type {Sink | undefined} */
  let sink;
  /** @type {string | undefined} */
  let refusal;

  function draw() {
    const {node} = view.user;
    const all = el('a', {href: '#sinks'}, 'All sinks');
    if (!sink) {
      view.show(heading(name, `As seen from ${node}`, all), refusal ? notice('bad', refusal) : loading());
      return;
    }
    const tools = view.user.may('parley-admin') && adminTools(view, api, sink);
    view.show(
      heading(name, `Sink to ${targetOf(sink)}, as seen from ${node}`, keyed('/state', el('div', {}, stateOf(sink))), all, tools),
      notices(sink, node),
      stats(sink),
      !refusal && renderParked(sink.parked),
      definitionPanel(sink),
    );
  }

  draw();
  const poll = view.every(2000, async () => {
    try {
      sink = await api.read('');
      // A sink that has lost its group has no such list, but must still show its problem.
      refusal = await parked.load().then(() => undefined, refusalOf);
    } catch (failure) {
      refusal = refusalOf(failure);
      sink = undefined;
    }
    draw();
  });
}

/** @param {Sink} sink */
const stats = ({lag, node, parked}) =>
  el(
    'div',
    {class: 'stats', 'data-key': '/stats'},
    lagStat(lag),
    stat('Node', node ?? 'None', '', hint('One delivers at a time')),
    stat('Parked', number(parked), '', hint('Refused by the target')),
  );

/** @param {Sink} sink */
function definitionPanel({definition: {streams, view, webhook, sql} = {}, start, defined, group}) {
  const values = {
    Streams: streams && el('a', {href: `#streams?${new URLSearchParams(streams.map(pattern => ['stream', pattern]))}`}, streams.join(' ')),
    View: view && el('a', {href: `#views?${new URLSearchParams({view})}`}, view),
    ...(webhook && webhookFacts(webhook)),
    ...(sql && {'Data source': sql.dataSource, Schema: sql.schema, Table: sql.table}),
    Start: start ? timestamp(start) : 'The beginning',
    Defined: timestamp(defined),
    Group: el('a', {href: `#groups?${new URLSearchParams({group})}`}, group),
  };
  return panel({title: 'Definition'}, el('div', {class: 'form'}, facts(values)));
}

/** @param {Webhook} webhook */
const webhookFacts = ({url, format, batch, secret, headers = {}, timeout, corrections}) => ({
  URL: url,
  Format: FORMATS[format] ?? format,
  'Batch size': number(batch),
  Timeout: timeout && `${number(seconds(timeout))} s`,
  Corrections: corrections === undefined ? undefined : corrections ? 'Sent too' : 'Left out',
  'Secret file': secret,
  Headers: Object.entries(headers).map(([header, file]) => `${header} from the file ${file}`).join(', ') || undefined,
});
