/**
 * The entry point of the page that a customer link opens, for a customer or a shop's manager. The link has a token whose scope
 * limits it to some views, keys and sites, so the page needs no login.
 */

import {Refusal, get, path, useToken, whenLoggedOut} from '../client.js';
import {el, show} from '../dom.js';
import {button, hint, loading} from '../ui.js';
import {View, messageOf} from '../view.js';
import {address, addressWith, takeToken} from './address.js';
import {moment, pageTitle, wordsOf} from './names.js';
import {overview} from './overview.js';
import {statementPage} from './statement.js';

/** @import {Definition} from '../views/views/draft.js' */
/** @typedef {{views: string[], keys: string[], sites: string[], expires: string, shows: 'totals' | 'fields' | 'everything', customerName?: string}} Scope */
/** @typedef {{tab: View, issuer?: string, scope: Scope, view: string, definition: Definition}} Portal */

const GUEST = {name: '', node: '', playground: [], may: () => false};
const RENEW = 'Open this page again from where you got the link, or ask its sender for a new one.';

const masthead = el('div', {class: 'masthead', role: 'banner'});
const main = el('main');
const foot = el('footer');

/** @type {string | undefined} */
let token;
/** @type {{issuer?: string, caller: {scope?: Scope}} | undefined} */
let index;
/** @type {View | undefined} */
let current;

/** Ends all requests and dialogs of what was shown. */
function nextTab() {
  current?.close();
  current = new View(main, GUEST, () => {});
  return current;
}

/** @type {(title: string, advice: string, ...tools: unknown[]) => void} */
function showInstead(title, advice, ...tools) {
  nextTab().show(el('div', {class: 'panel empty dead-end', role: 'alert'}, el('h1', {}, title), hint(advice), tools));
}

function forget() {
  index = undefined;
  document.title = 'Usage and statements';
  show(masthead);
  show(foot);
}

async function open() {
  const focused = document.activeElement?.id;
  const previous = token;
  token = takeToken(previous);
  if (token !== previous) {
    forget();
  }
  if (!token || !/^[!-~]+$/.test(token)) {
    showInstead('This link is incomplete', 'Open the whole link that you were given. A bookmark or a copy of this page’s address does not work.');
    return;
  }
  useToken(token);
  const tab = nextTab();
  tab.show(loading());
  try {
    await enter(tab);
    if (focused) {
      document.getElementById(focused)?.focus();
    }
  } catch (failure) {
    if (tab.signal.aborted) {
      return;
    }
    if (failure instanceof Refusal && [400, 403, 404].includes(failure.status)) {
      showInstead('These figures are not available', `Please tell the link’s sender. The reason is: ${messageOf(failure)}`);
    } else {
      showInstead('This page cannot be loaded right now', 'Check your connection, or try again in a moment.', button('Try again', open, {class: 'primary'}));
    }
  }
}

/** @param {View} tab */
async function enter(tab) {
  index ??= await get('.', {signal: tab.signal});
  if (!index?.caller.scope) {
    showInstead('This is not a customer’s link', 'Its token is one for staff or for an application. Create a link for a key or a site.');
    return;
  }
  const {issuer} = index;
  const {scope} = index.caller;
  const {views, expires} = scope;
  const view = views.find(name => name === address().get('view')) ?? views[0];
  /** @param {string} name */
  const link = name => el('a', {href: addressWith({view: name, period: undefined, statement: undefined, by: undefined}), 'aria-current': name === view && 'page'}, wordsOf(name));
  show(masthead, el('strong', {}, issuer ?? location.hostname), views.length > 1 && el('div', {class: 'sections screen-only', role: 'navigation', 'aria-label': 'Reports'}, views.map(link)));
  document.title = [pageTitle(view), issuer].filter(Boolean).join(' · ');

  const {definition} = await get(path('views', view), {signal: tab.signal});
  const zone = definition.zone ?? 'UTC';
  show(foot, el('span', {}, `Times are in ${zone}. Figures may be rounded; CSV files have them exactly.`), el('span', {class: 'screen-only'}, `This link works until ${moment(expires, zone)}.`));
  await (address().has('statement') ? statementPage : overview)({tab, issuer, scope, view, definition});
}

document.body.replaceChildren(masthead, main, foot);
// The staff's preview is a frame too, but shows the page as it opens by itself.
document.body.classList.toggle('embedded', top !== self && self.name !== 'link-preview');
whenLoggedOut((/** @type {string | undefined} */ reason) => {
  forget();
  const state = reason?.includes('expired') ? 'has expired' : reason?.includes('incomplete') ? 'is incomplete' : 'is no longer valid';
  showInstead(`This link ${state}`, RENEW);
});
// Unlike hashchange, this also tells apart two entries that differ only in their tokens.
addEventListener('popstate', open);
open();
