/** A view's thresholds, and how much of them one key has used. */

import {Refusal, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {withEdits} from '../edits.js';
import {plainName} from '../names.js';
import {table} from '../table.js';
import {badge, button, empty, field, filter, footer, hint, input, loading, notice, panel, select} from '../ui.js';
import {exactly, isDuration, partialMark, rounded, withUnit} from './views/figures.js';
import {labelOf} from './views/labels.js';

/** @import {Column} from '../table.js' */
/** @import {Context, Section} from './views/detail.js' */
/** @typedef {{name: string, value: string, at: string, key?: string, problem?: string, numberReadAs?: string}} Threshold */
/** @typedef {{period?: string, items: {name: string, total: string, crossed: boolean, partial?: boolean}[]}} Usage */

const PAGE = 200;
const KINDS = ['count', 'sum', 'unique', 'max'];

/** @type {(context: Context) => Section} */
export function thresholds({tab, query, definition, isReady, draw, signal}) {
  const view = query.get('view') ?? '';
  const values = definition.values ?? {};
  const mayChange = tab.user.may('parley-admin');
  let key = '';
  /** @type {{list?: {items: Threshold[], more: boolean}, usage?: Usage, refusal?: string}} */
  let shown = {};

  async function poll() {
    const asked = key;
    const ofKey = asked && `key=${encodeURIComponent(asked)}`;
    let next;
    try {
      const list = await get(`${path('views', view, 'thresholds')}?limit=${PAGE}${ofKey && `&${ofKey}`}`, {signal});
      next = {list, usage: asked && isReady() ? await get(`${path('views', view, 'usage')}?${ofKey}&partial=true`, {signal}) : undefined};
    } catch (failure) {
      if (!(failure instanceof Refusal && [400, 403, 404].includes(failure.status))) {
        throw failure;
      }
      next = {refusal: failure.message};
    }
    if (asked === key) {
      shown = next;
      draw();
    }
  }

  /** The next poll reports a failure. */
  const refresh = () => poll().catch(() => {});

  /** @param {string} text */
  function choose(text) {
    key = text;
    refresh();
  }

  /** @param {Threshold} [one] */
  function edit(one) {
    const choices = Object.keys(values).filter(name => KINDS.some(kind => kind in values[name])).map(name => [name, `${labelOf(definition, name)}${isDuration(values[name]) ? ', with the level in seconds' : ''}`]);
    const content = [
      field('Name', input('name', {value: one?.name, readonly: Boolean(one)}), 'Customers see it. It replaces a threshold of the same name.'),
      field('Value', select(choices, one?.value ?? '', {name: 'value', required: true})),
      field('Level', input('at', {value: one?.at, inputmode: 'decimal'}), `Keys that have already reached it in this ${definition.period} get a notice at once.`),
      field('Key', input('key', {value: one ? one.key : key, required: false, readonly: Boolean(one)}), 'Leave it empty for each key.'),
    ];
    tab.dialog({title: one ? `Edit ${one.name}` : 'Add threshold', verb: 'Save', content}, async (form, initial) => {
      /** @param {FormData} data */
      const levelOf = data => ({value: data.get('value'), at: data.get('at'), key: plainName(data.get('key'), [one?.key, key]) || undefined});
      let level = levelOf(form);
      if (one) {
        await poll();
        const stored = shown.list?.items.find(({name}) => name === one.name);
        if (!stored) {
          throw new Error(`Someone has deleted ${one.name} since you began to edit.`);
        }
        level = withEdits(levelOf(initial), level, {value: stored.value, at: stored.at, key: stored.key});
      }
      await send('PUT', path('views', view, 'thresholds', String(form.get('name'))), level);
      await refresh();
    });
  }

  /** @param {Threshold} one */
  function remove({name}) {
    tab.dialog({title: `Delete ${name}`, verb: 'Delete', danger: true, content: el('p', {}, 'Its notices stay in their stream.')}, async () => {
      await send('DELETE', path('views', view, 'thresholds', name));
      await refresh();
    });
  }

  /** @type {(exact: string, value: string) => HTMLElement} */
  const amount = (exact, value) => el('span', {title: exactly(exact, values[value] ?? {})}, withUnit(rounded(exact, values[value] ?? {}), values[value] ?? {}));

  /** @param {Threshold} threshold */
  function used({name, value}) {
    const item = shown.usage?.items.find(one => one.name === name);
    return item ? [item.crossed && badge('warning', 'Reached'), ' ', item.partial && [partialMark(), ' '], amount(item.total, value)] : '–';
  }

  function columns() {
    /** @type {Column<Threshold>[]} */
    const all = [
      ['Name', one => [el('strong', {}, one.name), one.problem && hint(`Not checked: ${one.problem}`), one.numberReadAs && hint(`Its key matches only a string. The view reads such a number as ${one.numberReadAs}.`)], 'fill'],
      ['Key', one => one.key ?? el('em', {}, 'Each key')],
      ['Value', one => labelOf(definition, one.value)],
      ['Level', one => amount(one.at, one.value), 'number'],
    ];
    if (shown.usage) {
      all.push([`Used in ${shown.usage.period}`, used, 'number']);
    }
    if (mayChange) {
      all.push(['Actions', one => [button('Edit', () => edit(one), {'aria-label': `Edit ${one.name}`}), ' ', button('Delete', () => remove(one), {class: 'danger', 'aria-label': `Delete ${one.name}`})], 'actions']);
    }
    return all;
  }

  function content() {
    const {list, refusal} = shown;
    if (!list) {
      return refusal ? notice('bad', refusal) : loading();
    }
    return list.items.length === 0
      ? empty(key ? 'No thresholds for this key' : 'No thresholds')
      : [table(list.items, {label: 'Thresholds of the view', key: one => one.name, stacked: true, columns: columns()}), list.more && footer(hint(`These are the first ${PAGE}. Enter a key to find others.`))];
  }

  const description = `When a key’s total for a ${definition.period} reaches a threshold, the stream _thresholds.${view} gets one notice. No append is refused.`;
  return {
    render: () => panel({title: 'Thresholds', description, tools: [filter('A key, to see its usage', choose), mayChange && button('Add threshold', () => edit())]}, content()),
    poll,
  };
}
