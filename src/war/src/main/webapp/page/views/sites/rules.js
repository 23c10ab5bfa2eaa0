/** The form fields of a site's or a template's rules. */

import {get} from '../../client.js';
import {el} from '../../dom.js';
import {exactSize, parseSize, size} from '../../text.js';
import {checkbox, field, hint, input} from '../../ui.js';
import {isRefusal} from './status.js';

/** @import {Rules} from './status.js' */

const DEFAULT_QUOTA = 2 ** 30;
const VERBATIM = {autocapitalize: 'off', spellcheck: 'false'};

/** @type {(form: FormData, name: string) => string} */
export const textOf = (form, name) => String(form.get(name) ?? '').trim();

export const nameField = () => field('Name', input('name', VERBATIM), 'Letters, digits, _ and -');

/** @type {(name: string, placeholder: string, streams?: string[]) => HTMLElement} */
const patterns = (name, placeholder, streams = []) => input(name, {...VERBATIM, required: false, placeholder, value: streams.join(' ')});

/** @param {Rules} [rules] */
export const ruleFields = ({up, down, quota} = {}) => [
  field('Streams up', patterns('up', 'sales.{site}', up?.streams), 'What the site sends: names or patterns, separated by spaces'),
  checkbox('Keep the copies here when the site erases its entries', {name: 'keep', checked: up?.erasures === false}),
  checkbox('Let the site correct the entries that it sends', {name: 'corrections', checked: up?.corrections === true}),
  field('Streams down', patterns('down', 'catalog orders.{site}', down?.streams), 'What the site receives'),
  field('Registers down', el('textarea', {name: 'registers', rows: 2, placeholder: 'price/', ...VERBATIM}, down?.registers?.join('\n')), 'Prefixes of names, one on each line'),
  field('Quota per day', input('quota', {...VERBATIM, required: false, value: quota && exactSize(quota.bytesPerDay)}), `How much the site may send, such as 500 MB. If empty, ${size(DEFAULT_QUOTA)}`),
  hint('{site} stands for the site’s name.'),
];

/** @type {(form: FormData, before?: Rules) => Rules} */
export function rulesOf(form, before) {
  /** @param {string} name */
  const words = name => textOf(form, name).split(/\s+/).filter(Boolean);
  // A stored prefix may end in a space, and would cover more names without it.
  const registers = String(form.get('registers')).split(/\r?\n/).map(line => (before?.down?.registers?.includes(line) ? line : line.trim()));
  const quota = textOf(form, 'quota');
  return {
    up: {streams: words('up'), ...(form.has('keep') && {erasures: false}), ...(form.has('corrections') && {corrections: true})},
    down: {streams: words('down'), registers: registers.filter(Boolean)},
    ...(quota && {quota: {bytesPerDay: parseSize(quota)}}),
  };
}

/**
 * Fails if the name is taken, because the request that creates rules also replaces them.
 * @type {(kind: string, name: string, where: string) => Promise<void>}
 */
export async function requireNew(kind, name, where) {
  // The browser would drop these from the path, and ask for the list.
  if (/^\.{0,2}$/.test(name)) {
    throw new Error(`“${name}” is not a valid name. Use letters, digits, _ and -.`);
  }
  try {
    await get(where);
  } catch (failure) {
    if (isRefusal(failure, 404)) {
      return;
    }
    throw failure;
  }
  throw new Error(`A ${kind} named ${name} exists already. Choose another name.`);
}
