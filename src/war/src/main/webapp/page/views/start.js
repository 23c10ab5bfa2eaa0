/** The form fields that choose where in the log a consumer group or a sink starts. */

import {el} from '../dom.js';
import {field, input} from '../ui.js';

const STARTS = {beginning: 'The beginning', time: 'A time', now: 'Now (skip all existing entries)'};

/** @returns {HTMLElement[]} the fields that {@link startOf} reads */
export function startFields() {
  const time = input('time', {type: 'datetime-local', step: 1, max: '9999-01-01T00:00', disabled: true});
  const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => time.toggleAttribute('disabled', event.target.value !== 'time');
  const options = Object.entries(STARTS).map(([value, label]) => el('option', {value}, label));
  return [field('Start from', el('select', {name: 'start', onchange}, options)), field('Time', time, 'Local time, inclusive')];
}

/** @param {FormData} form */
export const startOf = form => (form.has('time') ? new Date(String(form.get('time'))).toISOString() : String(form.get('start')));
