/** The Tokens tab, which lists, creates and revokes API tokens, and revokes customer links. */

import {Silence, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {table} from '../table.js';
import {time} from '../text.js';
import {badge, button, copyTools, empty, field, heading, hint, input, loading, notice, panel, select, timestamp, toolbar} from '../ui.js';
import {rightsFields, rightsOf} from './rights.js';
import {roleFields, rolesOf} from './users.js';

/** @import {View} from '../view.js' */
/** @import {Rights} from './rights.js' */
/** @typedef {{id: string, name?: string, roles: string[], rights?: Rights, issuer: string, issuerAlias?: string, node: string, issued: string, expires: string, problem?: string}} Token */

const LIFETIMES = [['1d', '1 day'], ['7d', '7 days'], ['30d', '30 days'], ['90d', '90 days'], ['365d', '1 year']];
const SOON_MILLIS = 7 * 86_400_000;

/** @param {Token} token */
const nameOf = ({name, issuer, node}) => name ?? `Links of ${issuer} from ${node}`;

/** @param {Token} token */
function status({name, expires, problem}) {
  const left = Date.parse(expires) - Date.now();
  if (problem) {
    return left <= 0 ? badge('neutral', 'Expired') : [badge('bad', 'Refused'), hint(problem)];
  }
  return name && left < SOON_MILLIS ? badge('warning', 'Expires soon') : badge('good', 'Active');
}

/** @param {Token} token */
const access = ({roles, rights = {}}) =>
  el('div', {}, roles.join(', '), Object.entries(rights).map(([list, items]) => items.length > 0 && hint(`${list}: ${items.join(', ')}`)));

/** @type {(view: View, name: string, issued: {token: string, expires: string}) => void} */
function showToken(view, name, {token, expires}) {
  const title = `Token ${name}`;
  const shown = el('code', {class: 'vkey', 'data-key': '/token'}, token);
  const dialog = view.modal(
    title,
    el(
      'div',
      {class: 'form site'},
      el('h2', {}, title),
      notice('warning', `Copy the token now, because it is not shown again. It works until ${time(expires)}.`),
      shown,
      hint('Send it as a bearer token, or save it in a file for the command’s --token-file.'),
      toolbar(copyTools('Copy token', shown), button('Done', () => dialog.close())),
    ),
  );
}

/** @param {View} view */
export function tokens(view) {
  function create() {
    const content = [
      field('Name', input('name', {maxlength: 64}), 'What the token is for, such as gateway.'),
      roleFields(['parley-reader'], role => view.user.may(role)),
      rightsFields(view.user.rights),
      field('Expires after', select(LIFETIMES, '90d', {name: 'expiresIn'})),
    ];
    /** @type {{name: string, earlier: string[]} | undefined} a request whose response was lost, with the ids of the tokens before it */
    let lost;
    view.dialog({title: 'Create token', verb: 'Create', content}, async form => {
      const name = String(form.get('name')).trim();
      const request = {name, roles: rolesOf(form), rights: rightsOf(form) ?? undefined, expiresIn: form.get('expiresIn')};
      /** @type {{items: Token[]}} */
      const {items} = await get('tokens');
      // A node cannot repeat a token's secret, so a token that nobody has received is replaced.
      for (const {id} of items.filter(one => lost && one.name === lost.name && one.issuer === view.user.name && !lost.earlier.includes(one.id))) {
        await revoked(id);
      }
      try {
        showToken(view, name, await send('POST', 'tokens', request).finally(refresh));
      } catch (failure) {
        lost = failure instanceof Silence ? {name, earlier: items.map(one => one.id)} : lost;
        throw failure;
      }
    });
  }

  /** @param {string} id */
  const revoked = id => send('DELETE', path('tokens', id)).finally(refresh).then(() => 'Revoked. A node that is cut off follows when it reconnects.');

  /** @param {Token} token */
  function revoke(token) {
    const what = token.name ? `${token.name}, and the tokens and links that it has issued,` : nameOf(token);
    view.dialog({title: 'Revoke', verb: 'Revoke', danger: true, content: el('p', {}, `${what} will stop working. This cannot be undone.`)}, () => revoked(token.id));
  }

  function revokeLink() {
    const content = field('Link ID', input('link'), 'It was shown when the link was created.');
    view.dialog({title: 'Revoke a link', verb: 'Revoke', danger: true, content}, form => {
      const id = String(form.get('link')).trim();
      // The audit log has the path, so no secret may get into it.
      if (!/^[a-z0-9]+$/.test(id)) {
        throw new Error('Enter the link’s ID, and not the link itself.');
      }
      return revoked(id).then(() => 'A link with exactly this ID no longer works. Nodes do not list links, so open it to check the ID.');
    });
  }

  function revokeAll() {
    const content = field('Issuer', input('issuer'), 'Such as ann or sso:ann. All of this person’s sessions, links and API tokens will stop working.');
    view.dialog({title: 'Revoke by issuer', verb: 'Revoke', danger: true, content}, async form => {
      const issuer = String(form.get('issuer')).trim();
      const result = await send('DELETE', `tokens?${new URLSearchParams({issuer})}`).finally(refresh);
      if (result.revoked === 0) {
        throw new Error(`Found no token or link of “${issuer}”. Check the spelling. Sessions are not listed, and have ended only if this is the exact name.`);
      }
      return `Revoked all of ${issuer} (${result.revoked} in the list).`;
    });
  }

  /** @param {Token[]} items */
  const rows = items =>
    table(items, {
      label: 'Tokens',
      key: one => one.id,
      stacked: true,
      columns: [
        ['Name', one => el('strong', {title: one.id}, nameOf(one))],
        ['Status', status],
        ['Access', access],
        ['Issuer', one => (one.issuerAlias ? `${one.issuer} (${one.issuerAlias})` : one.issuer)],
        ['Issued', one => timestamp(one.issued)],
        ['Expires', one => (one.name ? timestamp(one.expires) : '–')],
        ['Actions', one => toolbar(button('Revoke', () => revoke(one), {class: 'danger'})), 'actions'],
      ],
    });

  const title = () =>
    heading('Tokens', 'Access for applications and customers', view.user.may('parley-admin') && button('Revoke by issuer', revokeAll),
      button('Revoke a link', revokeLink), button('Create token', create, {class: 'primary'}));

  view.show(title(), loading());
  const refresh = view.every(5000, async () => {
    const {items} = await get('tokens', {signal: view.signal});
    view.show(
      title(),
      panel(
        {title: view.user.may('parley-admin') ? 'All tokens' : 'Your tokens'},
        items.length > 0 ? rows(items) : empty('No tokens', 'Create one for an application. To create a customer’s link, open a view.'),
      ),
    );
  });
}
