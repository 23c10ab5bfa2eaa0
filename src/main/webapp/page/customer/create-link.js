/** The dialog in which staff create a link to the customer's page. */

import {send} from '../client.js';
import {el} from '../dom.js';
import {time} from '../text.js';
import {button, copyTools, field, hint, notice, select, toolbar} from '../ui.js';

/** @import {View} from '../view.js' */

const TITLE = 'Create link';
const LIFETIMES = Object.entries({'1h': '1 hour', '1d': '1 day', '7d': '7 days', '30d': '30 days'});

/** @type {(tab: View, view: string, query: URLSearchParams) => HTMLElement} the query's key and site fill the form */
export function createLinkButton(tab, view, query) {
  /** @type {(name: string, text: string | null) => HTMLElement} */
  const lines = (name, text) => el('textarea', {name, rows: 2, autocapitalize: 'off', spellcheck: 'false'}, text);

  /** @param {FormData} form */
  async function create(form) {
    // Keys are not trimmed, because they may begin or end with a space.
    const lists = ['keys', 'sites'].map(name => [name, String(form.get(name)).split(/\r?\n/).filter(line => line.trim())]).filter(([, list]) => list.length > 0);
    if (lists.length === 0) {
      throw new Error('Enter a key or a site.');
    }
    showLink(tab, await send('POST', 'tokens', {views: [view], ...Object.fromEntries(lists), expiresIn: form.get('expiresIn')}));
  }

  return button(TITLE, () => {
    const content = [
      hint(`A link shows a customer or a shop’s manager their own totals, entries and statements in ${view}, without a login.`),
      field('Keys', lines('keys', query.get('key')), 'For a customer. One per line.'),
      field('Sites', lines('sites', query.get('site')), 'For a shop’s manager. With keys, it shows only their entries at these sites.'),
      field('Valid for', select(LIFETIMES, '1d', {name: 'expiresIn'}), 'It ends earlier if your own access does, such as a token or a single sign-on that is not allowed lasting links.'),
    ];
    tab.dialog({title: TITLE, verb: 'Create', content}, create);
  });
}

/** @type {(tab: View, link: {id: string, url: string, expires: string}) => void} */
function showLink(tab, {id, url, expires}) {
  const shown = el('code', {class: 'vkey', 'data-key': '/link'}, url);
  const dialog = tab.modal(
    'New link',
    el(
      'div',
      {class: 'form site'},
      el('h2', {}, 'New link'),
      notice('warning', `Anyone who has this link can open it until ${time(expires)}. Copy it now, because it is not shown again.`),
      shown,
      el('p', {class: 'hint'}, 'To revoke it, you need its ID: ', el('code', {class: 'vkey'}, id)),
      toolbar(el('a', {href: url, target: '_blank', class: 'apart'}, 'Preview'), copyTools('Copy link', shown), button('Done', () => dialog.close())),
    ),
  );
}
