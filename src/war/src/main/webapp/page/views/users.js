/** The Users panel of the Settings tab, and the role fields that it shares with the Tokens tab. */

import {Refusal, get, path, renewPassword, send} from '../client.js';
import {el} from '../dom.js';
import {isSame, withEdits} from '../edits.js';
import {table} from '../table.js';
import {badge, button, field, input, panel, toolbar} from '../ui.js';
import {rightsFields, rightsOf} from './rights.js';

/** @import {View} from '../view.js' */
/** @import {Rights} from './rights.js' */
/** @typedef {{name: string, roles: string[], scope: 'node' | 'cluster', rights?: Rights, needsPassword?: boolean}} Account */
/** @typedef {<T>(request: () => Promise<T>) => Promise<T>} Change runs a request, then reloads the view */

/** Each role includes those before it, except that an auditor is no monitor. */
export const ROLES = {
  'parley-monitor': 'Read metrics and status',
  'parley-auditor': 'Read signed logs, no payloads',
  'parley-reader': 'Read all data',
  'parley-writer': 'Read and write data',
  'parley-corrector': 'Read and write data, correct events',
  'parley-admin': 'Full access',
};

/** @param {string} label */
const passwordField = label =>
  field(label, input('password', {type: 'password', minlength: 12, autocomplete: 'new-password'}), '12 to 256 characters.');

/** @param {Account} account */
const passwordBadge = ({needsPassword}) =>
  needsPassword && [' ', badge('warning', 'Needs a password', 'After an import, a restore or a conflict, this user cannot log in. Set a password.')];

/** @type {(granted: string[], offered?: (role: string) => boolean) => HTMLElement} */
export const roleFields = (granted, offered = () => true) =>
  el(
    'fieldset',
    {},
    el('legend', {}, 'Roles'),
    Object.entries(ROLES).filter(([role]) => offered(role)).map(([role, allows]) =>
      el('label', {}, el('input', {type: 'checkbox', name: 'roles', value: role, checked: granted.includes(role)}), role, el('small', {}, allows)),
    ),
  );

/** @param {FormData} form */
export function rolesOf(form) {
  if (!form.has('roles')) {
    throw new Error('Select at least one role.');
  }
  return form.getAll('roles');
}

/** @type {(view: View, accounts: Account[], change: Change) => HTMLElement} */
export function users(view, accounts, change) {
  const scopes = {cluster: 'All nodes', node: `${view.user.node} only`};

  function add() {
    const options = Object.entries(scopes).map(([value, label]) => el('option', {value}, label));
    const content = [
      field('Username', input('name')),
      passwordField('Password'),
      roleFields(['parley-reader']),
      rightsFields(),
      field('Scope', el('select', {name: 'scope'}, options), 'Where the user can log in.'),
    ];
    view.dialog({title: 'Add user', verb: 'Add', content}, async form => {
      const name = String(form.get('name')).trim();
      // The same request would change a user whom someone else has added since the form was opened.
      if (await get(path('users', name)).catch(failure => (failure instanceof Refusal && failure.status === 404 ? undefined : Promise.reject(failure)))) {
        throw new Error(`User ${name} already exists. Choose another name, or change that user in the list.`);
      }
      const user = {password: form.get('password'), roles: rolesOf(form), rights: rightsOf(form)};
      await change(() => send('PUT', `${path('users', name)}?scope=${form.get('scope')}`, user));
      return `Added user ${name}.`;
    });
  }

  /** @param {Account} account */
  function changePassword({name}) {
    const content = [passwordField('New password'), field('Confirm password', input('confirmation', {type: 'password', autocomplete: 'new-password'}))];
    view.dialog({title: `Change password for ${name}`, verb: 'Save', content}, async form => {
      const password = form.get('password');
      if (password !== form.get('confirmation')) {
        throw new Error('The passwords do not match.');
      }
      await change(async () => {
        await send('PUT', path('users', name), {password});
        if (name === view.user.name) {
          renewPassword(name, password);
        }
      });
      return `Changed the password for ${name}.`;
    });
  }

  /** @param {Account} account */
  function editAccess({name, roles, rights}) {
    view.dialog({title: `Edit access for ${name}`, verb: 'Save', content: [roleFields(roles), rightsFields(rights)]}, async (form, initial) => {
      /** @type {(roles: unknown[], rights?: Rights | null) => object} each role is a field of its own */
      const fields = (granted, limits) => ({roles: Object.fromEntries(granted.map(role => [role, true])), rights: limits ?? null});
      const [before, after] = [fields(initial.getAll('roles'), rightsOf(initial)), fields(rolesOf(form), rightsOf(form))];
      if (isSame(before, after)) {
        return 'Nothing changed.';
      }
      /** @type {Account} */
      const stored = await get(path('users', name));
      const access = withEdits(before, after, fields(stored.roles, stored.rights));
      const {warning} = await change(() => send('PUT', path('users', name), {...access, roles: Object.keys(access.roles)}));
      if (warning) {
        return view.toast('warning', `Changed the access for ${name}. Warning: ${warning}.`);
      }
      return `Changed the access for ${name}.`;
    });
  }

  /** @param {Account} account */
  function remove({name, scope}) {
    const content = el('p', {}, `${name} will lose access to ${scope === 'cluster' ? 'all nodes' : view.user.node}, and their tokens, links and open streams will end.`);
    view.dialog({title: 'Delete user', verb: 'Delete', danger: true, content}, async () => {
      await change(() => send('DELETE', path('users', name)));
      return `Deleted user ${name}.`;
    });
  }

  /** @param {Account} one */
  function actions(one) {
    const own = one.name === view.user.name ? {disabled: true, title: 'Not available for your own account'} : {};
    return toolbar(
      button('Change password', () => changePassword(one)),
      button('Edit access', () => editAccess(one), own),
      button('Delete', () => remove(one), {class: 'danger', ...own}),
    );
  }

  return panel(
    {title: 'Users', description: `Accounts that can log in to ${view.user.node}`, tools: button('Add user', add, {class: 'primary'})},
    table(accounts, {
      label: 'Users',
      key: one => one.name,
      stacked: true,
      columns: [
        ['Username', one => [el('strong', {}, one.name), one.name === view.user.name && el('span', {class: 'tag'}, 'you'), passwordBadge(one)]],
        ['Roles', one => [one.roles.join(', '), one.rights && el('span', {class: 'tag'}, 'restricted')]],
        ['Scope', one => scopes[one.scope]],
        ['Actions', actions, 'actions'],
      ],
    }),
  );
}
