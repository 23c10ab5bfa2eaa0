/** The dialog in which staff create a customer link, beside a preview of its page. */

import {send} from '../client.js';
import {el} from '../dom.js';
import {capitalised, time} from '../text.js';
import {button, checkbox, copyTools, empty, field, hint, input, notice, select, toolbar} from '../ui.js';
import {messageOf} from '../view.js';
import {labelOf, labelsOf} from '../views/views/labels.js';

/** @import {View} from '../view.js' */
/** @import {Status} from '../views/views/status.js' */
/** @typedef {{views: string[], keys?: string[], sites?: string[], shows: string, values?: string[], fields?: string[], sellerName?: string, customerName?: string}} LinkRequest */

const TITLE = 'Create link';
const LIFETIMES = Object.entries({'1h': '1 hour', '1d': '1 day', '7d': '7 days', '30d': '30 days'});
const KINDS = Object.entries({totals: 'Totals only', fields: 'Totals, and single entries', everything: 'Everything, with payloads and all prices'});
const PREVIEW_LIFETIME = '10m';
const PAGE_TITLE = 'Usage and statements';

/** The browser remembers the seller's name. A customer's name would be out of an erasure's reach there. */
const SELLER = 'parley.sellerName';

/** @type {(view: string, form: FormData) => LinkRequest | undefined} undefined without a key or a site */
function requestOf(view, form) {
  // Keys are not trimmed, because they may begin or end with a space.
  const lists = ['keys', 'sites'].map(name => [name, String(form.get(name)).split(/\r?\n/).filter(line => line.trim())]).filter(([, list]) => list.length > 0);
  const texts = ['shows', 'sellerName', 'customerName'].map(name => [name, String(form.get(name)).trim()]).filter(([, text]) => text);
  const columns = form.get('shows') === 'everything' ? [] : ['values', 'fields'].map(name => [name, form.getAll(name)]);
  return lists.length > 0 ? {views: [view], ...Object.fromEntries([...lists, ...texts, ...columns])} : undefined;
}

/**
 * The end of the link's address, with the page's title and the columns' own names. They go into the address because the node sends neither to a link's holder.
 * @type {(status: Status, form: FormData) => string}
 */
function wordingOf({definition, earlier = []}, form) {
  // A name that stood for another column in earlier periods would mislabel their statements.
  const isLasting = (/** @type {string[]} */ [name, label]) => earlier.every(({definition: one}) => !(name in {...one.fields, ...one.values}) || labelOf(one, name) === label);
  const isShown = (/** @type {string[]} */ [name]) => form.get('shows') === 'everything' || [...form.getAll('values'), ...form.getAll('fields')].includes(name);
  const labels = [...labelsOf(definition)].filter(isShown).filter(isLasting).map(([name, label]) => [`label.${name}`, label]);
  return `&${new URLSearchParams([['title', String(form.get('title')).trim() || PAGE_TITLE], ...labels])}`;
}

/** @type {(link: {warnings?: string[]}) => HTMLElement[]} */
const warningsOf = ({warnings = []}) => warnings.map(text => notice('warning', `${capitalised(text)}.`));

/** @type {(request: LinkRequest, expiresIn: string) => Promise<{id: string, token: string, url: string, expires: string, warnings?: string[]}>} */
async function issue(request, expiresIn) {
  if (request.values?.length === 0) {
    throw new Error('Tick at least one value.');
  }
  return send('POST', 'tokens', {...request, expiresIn});
}

/**
 * Shows the real customer's page in a frame, with a short-lived token. It uses this node's address, because the link's own URL may be
 * reachable only for customers.
 * @param {LinkRequest} request
 * @param {string} wording
 */
async function previewOf(request, wording) {
  try {
    const {token, ...link} = await issue(request, PREVIEW_LIFETIME);
    return [...warningsOf(link), el('iframe', {name: 'link-preview', title: 'Preview of the customer’s page', src: new URL(`../customer.html#token=${token}${wording}`, import.meta.url).href})];
  } catch (failure) {
    return [notice('bad', messageOf(failure))];
  }
}

/** @type {(tab: View, status: Status, query: URLSearchParams) => HTMLElement} the query's key and site fill the form */
export const createLinkButton = (tab, status, query) => button(TITLE, () => openDialog(tab, status, query));

/** @type {(tab: View, status: Status, query: URLSearchParams) => void} */
function openDialog(tab, status, query) {
  const view = status.name;
  /** @type {(name: string, text: string | null) => HTMLElement} */
  const lines = (name, text) => el('textarea', {name, rows: 2, autocapitalize: 'off', autocomplete: 'off', spellcheck: 'false'}, text);
  const preview = el('div', {class: 'link-preview', 'aria-live': 'polite'});
  let previews = 0;

  async function showPreview() {
    const turn = ++previews;
    const form = new FormData(preview.closest('form') ?? undefined);
    const request = requestOf(view, form);
    columns.hidden = form.get('shows') === 'everything';
    const content = request ? await previewOf(request, wordingOf(status, form)) : [empty('Preview', 'The customer’s page appears here once you have entered a key or a site.')];
    if (turn === previews) {
      preview.replaceChildren(...content);
    }
  }

  /** @param {FormData} form */
  async function create(form) {
    const request = requestOf(view, form);
    if (!request) {
      throw new Error('Enter a key or a site.');
    }
    localStorage.setItem(SELLER, request.sellerName ?? '');
    const link = await issue(request, String(form.get('expiresIn')));
    showLink(tab, {...link, url: link.url + wordingOf(status, form)});
  }

  /** @type {(title: string, name: 'values' | 'fields') => HTMLElement | false} only the first value is ticked */
  function ticks(title, name) {
    const boxes = Object.keys(status.definition[name] ?? {}).map((value, i) => checkbox(labelOf(status.definition, value), {name, value, checked: name === 'values' && i === 0}));
    return boxes.length > 0 && el('div', {class: 'field', role: 'group', 'aria-label': title}, el('span', {}, title), toolbar(boxes));
  }

  const columns = el('div', {}, el('div', {class: 'stack'}, ticks('Values', 'values'), ticks('Fields', 'fields'), hint('The customer sees only what you tick. To let them verify statements, tick every value and field.')));
  const choices = el(
    'div',
    {class: 'stack', onchange: showPreview},
    field('Keys', lines('keys', query.get('key')), 'For a customer. One per line.'),
    field('Sites', lines('sites', query.get('site')), 'For a shop’s manager. With keys, it shows only their entries at these sites.'),
    field('Shows', select(KINDS, 'totals', {name: 'shows'})),
    columns,
    field('Page title', input('title', {required: false, maxlength: 100, placeholder: PAGE_TITLE})),
    field('Your name', input('sellerName', {required: false, value: localStorage.getItem(SELLER) ?? ''})),
    field('Customer’s name', input('customerName', {required: false})),
    field('Valid for', select(LIFETIMES, '1d', {name: 'expiresIn'}), 'It ends earlier if your own access does, such as a token or a single sign-on that is not allowed lasting links.'),
  );
  const about = hint(`A link shows a customer or a shop’s manager their own figures in ${view}, without a login.`);
  tab.dialog({title: TITLE, verb: 'Create', content: [about, el('div', {class: 'new-link'}, choices, preview)]}, create);
  showPreview();
}

/** @type {(tab: View, link: {id: string, url: string, expires: string, warnings?: string[]}) => void} */
function showLink(tab, {id, url, expires, ...link}) {
  const shown = el('code', {class: 'vkey', 'data-key': '/link'}, url);
  const dialog = tab.modal(
    'New link',
    el(
      'div',
      {class: 'form site'},
      el('h2', {}, 'New link'),
      notice('warning', `Anyone who has this link can open it until ${time(expires)}. Copy it now, because it is not shown again.`),
      warningsOf(link),
      shown,
      el('p', {class: 'hint'}, 'To revoke it, you need its ID: ', el('code', {class: 'vkey'}, id)),
      toolbar(el('a', {href: url, target: '_blank', class: 'apart'}, 'Open'), copyTools('Copy link', shown), button('Done', () => dialog.close())),
    ),
  );
}
