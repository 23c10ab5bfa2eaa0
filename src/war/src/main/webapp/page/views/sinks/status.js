/** A sink's state, and what is wrong with it. */

import {el} from '../../dom.js';
import {capitalised, count} from '../../text.js';
import {badge, keyed, notice, timestamp} from '../../ui.js';

/** @import {Tone} from '../../ui.js' */
/** @import {Lag} from '../partitions.js' */

/**
 * Only administrators get the optional parts and the whole URL.
 * @typedef {{url: string, format: string, batch: number, secret?: string, headers?: Record<string, string>, timeout?: string, corrections?: boolean}} Webhook
 */

/** @typedef {{dataSource: string, schema?: string, table: string}} Sql */
/** @typedef {{streams?: string[], view?: string, webhook?: Webhook, sql?: Sql, park?: boolean}} Definition */
/** @typedef {{message: string, node: string, time: string, since: string, current: boolean, tries?: number, retry?: string}} Failure */

/**
 * @typedef {object} Sink
 * @property {string} name
 * @property {Definition} [definition] absent if the node cannot read it
 * @property {string} defined
 * @property {string} state
 * @property {string} [node]
 * @property {string} group
 * @property {string} [start]
 * @property {Lag} lag
 * @property {number} parked
 * @property {Failure} [error]
 * @property {string} [problem]
 * @property {string} [overrun]
 * @property {{ref: string, stream: string, origin: string, sequence: number}} [stoppedAt]
 * @property {{entries: number, exact: boolean, oldest: string}} [skipped]
 * @property {{rows: number, erasures: boolean}} [lost]
 * @property {boolean} [unverified]
 * @property {string[]} [warnings]
 */

/** @type {Record<string, Tone>} */
const TONES = {running: 'good', waiting: 'info', paused: 'neutral', failing: 'bad'};

/** @type {Record<string, string>} */
export const FORMATS = {json: 'JSON', cloudevents: 'CloudEvents', splunk: 'Splunk', elastic: 'Elasticsearch'};

/** @param {Sink} sink */
export const stateOf = ({state}) => badge(TONES[state] ?? 'neutral', capitalised(state));

/**
 * Without a URL's path and query, which may hold a token.
 * @param {Sink} sink
 */
export function targetOf({definition: {webhook, sql} = {}}) {
  if (sql) {
    return `${sql.schema ? `${sql.schema}.` : ''}${sql.table} in ${sql.dataSource}`;
  }
  return webhook ? webhook.url.replace(/^(\w+:\/\/[^/?]*).*/, '$1') : 'an unknown target';
}

/** @type {(key: string, tone: Tone, title: string, ...paragraphs: unknown[]) => HTMLElement} */
const note = (key, tone, title, ...paragraphs) => keyed(key, notice(tone, el('strong', {}, title), paragraphs.map(text => el('p', {}, text))));

/**
 * @param {Sink} sink
 * @param {string} self the node that has responded
 */
export function notices({state, error, problem, overrun, stoppedAt, skipped, lost, unverified, warnings = []}, self) {
  const isPaused = state === 'paused';
  return [
    isPaused && note('/paused', 'info', 'The sink is paused', 'New entries wait in the log until an administrator resumes it.'),
    error?.current && outage(error, isPaused),
    unverified && note('/unverified', 'warning', 'The table may be wrong', ...warnings),
    stoppedAt &&
      note('/stopped', 'neutral', 'The sink has stopped at one entry', [
        `It is entry ${stoppedAt.origin}/${stoppedAt.sequence} of ${stoppedAt.stream}. `,
        'If the target fails only for this entry, an administrator can park it.',
      ]),
    skipped &&
      note('/skipped', 'warning', `Rewinds have skipped ${skipped.exact ? '' : 'about '}${count(skipped.entries, 'entry', 'entries')}`, [
        'The oldest is from ',
        timestamp(skipped.oldest),
        '. Rewind the sink to that time to deliver them.',
      ]),
    lost &&
      note('/lost', 'warning', 'The log has lost writes that the table has had', [
        lost.rows > 0 && `It lacks the entries of ${count(lost.rows, 'row')}, whose _version is 0. Append them again, or delete the rows. `,
        lost.erasures && 'It lacks erasures. Repeat them, and then rewind the sink.',
      ]),
    problem && note('/problem', 'bad', `Node ${self} cannot serve this sink`, problem),
    overrun &&
      note('/overrun', 'warning', 'The target is missing entries', [
        'Some entries expired or were lost before their delivery. The sink last noticed this at ',
        timestamp(overrun),
        ', and continues with what remains.',
      ]),
    error?.current === false &&
      note('/error', 'neutral', 'The sink has recovered from its last error', error.message, [`It happened on ${error.node} at `, timestamp(error.time), '.']),
  ];
}

/** If its receiver has stopped a sink, the next try is set a century ahead. A wait above this limit is shown as waiting to be resumed. */
const LONGEST_WAIT_MS = 3650 * 86_400_000;

/** @type {(failure: Failure, isPaused: boolean) => HTMLElement} */
const outage = ({message, node, time, since, tries = 1, retry}, isPaused) =>
  note('/error', isPaused ? 'warning' : 'bad', isPaused ? 'Delivery was failing before the pause' : 'Delivery is failing', message, [
    `${count(tries, 'try has', 'tries have')} failed since `,
    timestamp(since),
    `, most recently on ${node} at `,
    timestamp(time),
    '. The entries wait in the log.',
    !isPaused && retry && (Date.parse(retry) - Date.parse(time) > LONGEST_WAIT_MS ? ' The sink waits to be resumed.' : [' The next try is due at ', timestamp(retry), '.']),
  ]);
