/** Summarises an entry that is a CloudEvent (cloudevents.io) for a table cell. */

import {el} from './dom.js';
import {timestamp} from './ui.js';

/** @import {Entry} from './entry.js' */

const MAX_CHARACTERS = 200;

/**
 * A CloudEvent's type, time and data in one line. Its envelope would fill the line before any of them.
 * @param {Entry} entry
 * @param {boolean} [withTime]
 * @returns {HTMLElement | undefined} undefined for any other entry
 */
export function eventSummary({mediaType, json}, withTime = true) {
  const {type, time, data, data_base64: binary} = /** @type {Record<string, unknown>} */ (json ?? {});
  if (!/^application\/cloudevents\+json\s*(;|$)/i.test(mediaType) || typeof type !== 'string') {
    return undefined;
  }
  return el(
    'span',
    {class: 'event'},
    el('strong', {title: type}, type.slice(0, MAX_CHARACTERS)),
    // A leap second is valid in an event, and no date to the browser.
    withTime && typeof time === 'string' && [' ', Number.isNaN(Date.parse(time)) ? time.slice(0, MAX_CHARACTERS) : timestamp(time)],
    ' ',
    data === undefined ? el('span', {class: 'muted'}, binary === undefined ? 'No data' : 'Binary data') : el('code', {}, JSON.stringify(data).slice(0, MAX_CHARACTERS)),
  );
}
