/**
 * The entry point of the staff's page: logs the user in, and opens the tab that the address names. It also owns the header, and the
 * banner that reports an outage.
 */

import {Refusal, call, get, isLoggedIn, logOut, loginName, loginToken, whenLoggedOut, whenWarned} from './client.js';
import {el, show} from './dom.js';
import {acceptDrops} from './load/drop.js';
import {brand, showLoginForm, showLoginNotice} from './login/form.js';
import {finishSignOn, forgetSignOn, isReturning, revokeSignOn, signedOnName} from './login/sign-on.js';
import {manualLink} from './manual/address.js';
import {currentTab, navigation} from './navigation.js';
import {matches} from './patterns.js';
import {button, hint, icon} from './ui.js';
import {View, isForbidden, messageOf} from './view.js';
import {ROLES} from './views/users.js';

/** @import {User} from './view.js' */
/** @import {Member} from './views/health.js' */

const BOOK = 'M10 5C8 3.5 5 3.5 2.5 4v11.5C5 15 8 15 10 16.5c2-1.5 5-1.5 7.5-1V4C15 3.5 12 3.5 10 5v11.5';

const header = el('header', {hidden: true});
const banner = el('p', {class: 'banner', role: 'alert', hidden: true});

/** Has a node's warning that it does not reach a peer. It is no toast, because it must outlast the change's own toast and a move to another tab. */
const warnings = el('div', {class: 'pinned'});
const main = el('main');

/** @type {User | undefined} */
let user;

/** @type {View | undefined} */
let view;

/** An auditor may not read the API's index, and is recognised by reading the signed logs. */
async function identify() {
  try {
    return await get('.');
  } catch (failure) {
    if (!isForbidden(failure)) {
      throw failure;
    }
    const {headers} = await call('GET', 'tlog?limit=1').catch(other => Promise.reject(isForbidden(other) ? failure : other));
    return {caller: {name: signedOnName() ?? loginName(), roles: ['parley-auditor']}, node: headers.get('Parley-Served-By')?.split('~')[0], playground: []};
  }
}

async function start() {
  try {
    const {caller, node, playground} = await identify();
    if (caller.scope) {
      // A link's token opens only the customer's page.
      const token = loginToken();
      logOut();
      location.assign(`page/customer.html#${new URLSearchParams({token})}`);
      return;
    }
    const ranked = Object.keys(ROLES);
    const hasReadLimits = caller.rights && !(caller.rights.readStreams.includes('**') && caller.rights.readNames.includes('*'));
    /** @type {string[]} */
    const patterns = caller.rights?.appendStreams ?? ['**'];
    // Only the nodes write the streams of statements and thresholds.
    const mayAppend = (/** @type {string} */ stream) => !/^_(statements|thresholds)\./.test(stream) && patterns.some(pattern => matches(pattern, stream));
    const {name, alias, roles, rights} = caller;
    user = {name, alias, roles, rights, node, playground, hasReadLimits, mayAppend, may: role => ranked.slice(ranked.indexOf(role)).some(one => roles.includes(one))};
    document.title = `Parley · ${node}`;
    navigate();
  } catch (failure) {
    if (!isLoggedIn()) {
      return;
    }
    if (failure instanceof Refusal && failure.status < 500 && ![401, 404, 429].includes(failure.status)) {
      showLogin(messageOf(failure));
    } else {
      report(failure);
      setTimeout(start, 2000);
    }
  }
}

function navigate() {
  const current = user;
  if (!current) {
    return;
  }
  const chosen = currentTab(current);
  view?.close();
  header.hidden = false;
  show(
    header,
    el('div', {class: 'identity'}, brand(), el('span', {class: 'node', title: `Connected to node ${current.node}`}, current.node)),
    navigation(current, chosen),
    el('div', {class: 'manual'}, manualLink('README.md', icon(BOOK), 'Manual')),
    el('div', {class: 'user'}, el('span', {title: current.name}, current.alias ?? current.name), button('Log out', leave)),
  );
  header.querySelector('[aria-current]')?.scrollIntoView({block: 'nearest', inline: 'nearest'});
  view = new View(main, current, report);
  chosen.open(view);
  scrollTo(0, 0);
}

/**
 * Shows or hides the outage banner. The last data stays, in grey, until the node responds again.
 * @param {unknown} failure null hides it
 */
function report(failure) {
  banner.hidden = failure === null;
  const outlook = isForbidden(failure) ? '' : `${view ? 'The data below may be out of date. ' : ''}Retrying…`;
  show(banner, failure !== null && `${messageOf(failure).replace(/\.?$/, '.')} ${outlook}`);
  main.classList.toggle('outdated', failure !== null);
}

/**
 * Shows a warning until the node has heard from the peers that it names.
 * @param {string} message
 */
async function warn(message) {
  const warning = el('div', {class: 'notice warning', role: 'alert'}, el('span', {}, `${message}.`), button('×', () => warning.remove(), {'aria-label': 'Dismiss'}));
  warnings.replaceChildren(warning);
  const named = message.split(/\. /)[0].split(/,? /);
  /** @type {Member[] | undefined} */
  let first;
  while (warning.isConnected && view) {
    // The open tab reports an outage.
    /** @type {{nodes?: Member[]}} */
    const {nodes} = await get('cluster', {signal: view.signal}).catch(() => ({}));
    first ??= nodes;
    // A peer still counts as live during its first seconds of silence.
    const isBack = (/** @type {Member} */ peer) => peer.state === 'live' && Date.parse(peer.heard ?? '') > 1000 + Date.parse(first?.find(one => one.node === peer.node)?.heard ?? '1970');
    if (nodes?.every(one => one.self || !named.includes(one.node) || one.state === 'removed' || isBack(one))) {
      warning.remove();
    }
    await new Promise(resolve => setTimeout(resolve, 1000));
  }
}

function showLogin(problem = '') {
  logOut();
  forgetSignOn();
  view?.close();
  view = undefined;
  user = undefined;
  report(null);
  warnings.replaceChildren();
  header.hidden = true;
  showLoginForm(main, problem, start);
}

function leave() {
  revokeSignOn().catch(failure => showLoginNotice('Logged out in this tab only', `The token was not revoked. ${messageOf(failure)}`));
  showLogin();
}

/** A stray response from the provider, as after the Back button, does not end a login. */
function resume(problem = '') {
  if (isLoggedIn()) {
    start();
  } else {
    showLogin(problem);
  }
}

document.body.replaceChildren(header, el('div', {class: 'workspace'}, banner, warnings, main));
whenLoggedOut(showLogin);
whenWarned(warn);
acceptDrops(() => user);
addEventListener('hashchange', navigate);
if (isReturning()) {
  main.replaceChildren(hint('Logging in…'));
  finishSignOn().then(start, failure => resume(messageOf(failure)));
} else {
  resume();
}
