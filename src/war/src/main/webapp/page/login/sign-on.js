/** Single sign-on. The tab keeps all that the second step needs, so any node can finish it. */

import {Refusal, call, get, logIn, path} from '../client.js';

const PENDING = 'parley.sign-on.pending';
const SESSION = 'parley.sign-on.session';

/** Set in all tabs after a logout or a refusal, because the provider would silently return the same user. */
const ASK_AGAIN = 'parley.sign-on.ask-again';

/** This is the same with and without index.html, so the provider needs to know only one address. */
const redirectUri = new URL('.', location.href).href;

/** @param {string} key */
const stored = key => JSON.parse(sessionStorage.getItem(key) ?? 'null');

/**
 * @param {string} step
 * @param {object} fields
 */
async function post(step, fields) {
  const body = JSON.stringify({redirectUri, ...fields});
  return (await call('POST', `sign-on/${step}`, {body, headers: {'Content-Type': 'application/json'}})).json();
}

/** @returns {Promise<boolean>} */
export async function offersSignOn() {
  return (await get('sign-on').catch(() => ({}))).enabled === true;
}

/** Sends the browser to the provider. */
export async function startSignOn() {
  const {url, state, verifier} = await post('start', {reauthenticate: localStorage.getItem(ASK_AGAIN) !== null});
  sessionStorage.setItem(PENDING, JSON.stringify({state, verifier, hash: location.hash}));
  location.assign(url);
}

/** Whether the provider has sent the browser here. */
export function isReturning() {
  const query = new URLSearchParams(location.search);
  return query.has('state') && (query.has('code') || query.has('error'));
}

/** Logs in with the provider's response, and restores the address at which the sign-on began. */
export async function finishSignOn() {
  const query = new URLSearchParams(location.search);
  const pending = stored(PENDING);
  sessionStorage.removeItem(PENDING);
  history.replaceState(null, '', location.pathname + (pending?.hash ?? ''));
  if (pending?.state !== query.get('state')) {
    throw new Error('This sign-on was not started in this tab. Try again.');
  }
  localStorage.setItem(ASK_AGAIN, '');
  if (query.has('error')) {
    throw new Error(`The provider has refused the sign-on: ${query.get('error_description') ?? query.get('error')}`);
  }
  const {id, name, token} = await post('finish', {code: query.get('code'), verifier: pending.verifier});
  localStorage.removeItem(ASK_AGAIN);
  sessionStorage.setItem(SESSION, JSON.stringify({id, name}));
  logIn('', token);
}

/** @returns {string | undefined} */
export const signedOnName = () => stored(SESSION)?.name;

export function forgetSignOn() {
  sessionStorage.removeItem(SESSION);
}

/** Revokes the token of a sign-on, if the tab has one. The request leaves before this returns. */
export async function revokeSignOn() {
  const session = stored(SESSION);
  if (session) {
    localStorage.setItem(ASK_AGAIN, '');
    await call('DELETE', path('tokens', session.id)).catch(failure => {
      // A token that has expired needs no revocation.
      if (!(failure instanceof Refusal && failure.status === 401)) {
        throw failure;
      }
    });
  }
}
