/** The login screen. */

import {logIn} from '../client.js';
import {el} from '../dom.js';
import {button, field, hint, input, submit} from '../ui.js';
import {verifyFileButton} from '../verify-file.js';
import {View, messageOf} from '../view.js';
import {offersSignOn, startSignOn} from './sign-on.js';

export const brand = () => el('strong', {class: 'brand'}, el('img', {src: 'page/parley.svg', alt: ''}), 'Parley');

/**
 * Replaces the notice of the login form, if the form is still shown.
 * @param {string} title
 * @param {string} text
 */
export function showLoginNotice(title, text) {
  document.querySelector('.login .notice')?.remove();
  document.querySelector('.login h1')?.after(el('div', {class: 'notice bad', role: 'alert'}, el('strong', {}, title), el('p', {}, text)));
}

function signOnButton() {
  const control = button('Log in with single sign-on', async () => {
    control.toggleAttribute('disabled', true);
    await startSignOn().catch(failure => showLoginNotice('Single sign-on is unavailable', messageOf(failure)));
    control.toggleAttribute('disabled', false);
  }, {class: 'primary'});
  return control;
}

/**
 * @param {HTMLElement} main
 * @param {string} problem why the last login has failed; may be empty
 * @param {() => void} onLogin runs once the credentials are stored
 */
export function showLoginForm(main, problem, onLogin) {
  const typed = /** @type {HTMLInputElement | null} */ (main.querySelector('.login input'))?.value;
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    logIn(String(form.get('name')).trim(), form.get('secret'));
    onLogin();
  };
  const name = input('name', {autocomplete: 'username', required: false, value: typed});
  const nameField = field('Username', name);
  const password = input('secret', {type: 'password', autocomplete: 'current-password'});
  const localLogin = submit('Log in');
  // A customer who checks a statement has no login.
  const dialogs = el('div');
  const guest = new View(dialogs, {name: '', node: '', playground: [], may: () => false}, () => {});
  main.replaceChildren(
    el(
      'form',
      {class: 'login panel form', onsubmit},
      brand(),
      el('h1', {}, 'Log in'),
      nameField,
      field('Password', password),
      localLogin,
      hint('To use a token, leave the username empty and paste the token as the password.'),
      verifyFileButton(guest),
    ),
    dialogs,
  );
  if (problem) {
    showLoginNotice('Login failed', problem);
  }
  (typed ? password : name).focus();
  offersSignOn().then(offered => {
    if (offered) {
      localLogin.classList.remove('primary');
      nameField.before(signOnButton(), hint('Or use a local account:'));
    }
  });
}
