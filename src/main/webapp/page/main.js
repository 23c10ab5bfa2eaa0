import {Refusal, call, get, isLoggedIn, logIn, logOut, loginName, whenLoggedOut} from './client.js';
import {el, show} from './dom.js';
import {button, field, hint, icon, input, submit} from './ui.js';
import {verifyFileButton} from './verify-file.js';
import {View, messageOf} from './view.js';
import {administration} from './views/administration.js';
import {checkpoints} from './views/checkpoints.js';
import {cluster} from './views/cluster.js';
import {counters} from './views/counters.js';
import {audit, events} from './views/events.js';
import {groups} from './views/groups.js';
import {log} from './views/log.js';
import {registers} from './views/registers.js';
import {sinks} from './views/sinks/list.js';
import {sites} from './views/sites/tab.js';
import {split} from './views/split.js';
import {storage} from './views/storage.js';
import {streams} from './views/streams.js';
import {signedLogs} from './views/tlog.js';
import {ROLES} from './views/users.js';
import {views as viewsTab} from './views/views/list.js';

/** @import {User} from './view.js' */

/** @param {User} user */
const isAdmin = user => user.may('parley-admin');

/** @param {unknown} failure */
const isForbidden = failure => failure instanceof Refusal && failure.status === 403;

/** @type {{id: string, title: string, open(view: View): void, outline: string, allowed?(user: User): boolean}[]} */
const VIEWS = [
  {id: 'cluster', title: 'Overview', open: cluster, outline: 'M3 3h5.5v7H3zM11.5 3H17v4h-5.5zM3 13h5.5v4H3zM11.5 10H17v7h-5.5z'},
  {id: 'streams', title: 'Streams', open: streams, outline: 'M3 5c5-4 9 4 14 0M3 10c5-4 9 4 14 0M3 15c5-4 9 4 14 0'},
  {id: 'views', title: 'Views', open: viewsTab, outline: 'M3 17h14M5.5 14V9M10 14V3M14.5 14V6.5'},
  {id: 'groups', title: 'Groups', open: groups, outline: 'M2 10h12M14 4H8v12h6M14 2.5h3v3h-3zM14 8.5h3v3h-3zM14 14.5h3v3h-3z'},
  {id: 'sinks', title: 'Sinks', open: sinks, outline: 'M9 4H3v12h6M7 10h10M13.5 6.5 17 10l-3.5 3.5'},
  {id: 'sites', title: 'Sites', open: sites, outline: 'M2.5 8 4 3h12l1.5 5zM4 8v9h12V8M8 17v-5h4v5'},
  {id: 'log', title: 'Log', open: log, outline: 'M3 5h1M7 5h10M3 10h1M7 10h10M3 15h1M7 15h10'},
  {id: 'counters', title: 'Counters', open: counters, outline: 'M8 3 6 17M14 3l-2 14M3.5 7.5h14M2.5 12.5h14'},
  {id: 'registers', title: 'Registers', open: registers, outline: 'M3 4h14v12H3zM8 4v12M3 10h14'},
  {id: 'checkpoints', title: 'Checkpoints', open: checkpoints, outline: 'M4 17V3h12l-3 4 3 4H4'},
  {id: 'storage', title: 'Storage', open: storage, outline: 'M3 5c0-3 14-3 14 0S3 8 3 5v10c0 3 14 3 14 0V5M3 10c0 3 14 3 14 0'},
  {id: 'tlog', title: 'Signed logs', open: signedLogs, outline: 'M3 17h14M4 14l1-4 7-7 3 3-7 7z', allowed: user => user.may('parley-auditor')},
  {id: 'events', title: 'Events', open: events, outline: 'M2 10h4l2-6 4 12 2-6h4'},
  {id: 'audit', title: 'Audit log', open: audit, outline: 'M10 2l7 3c0 7-2 10-7 13-5-3-7-6-7-13zM7 10l2 2 4-4', allowed: isAdmin},
  {id: 'administration', title: 'Administration', open: administration, outline: 'M3 6h14M3 14h14M7 3v6M13 11v6', allowed: isAdmin},
  {
    id: 'split',
    title: 'Partition demo',
    open: split,
    outline: 'M2 8h4v4H2zM14 8h4v4h-4zM11 3 9 17',
    allowed: user => isAdmin(user) && user.playground.length > 1,
  },
];

const header = el('header', {hidden: true});
const banner = el('p', {class: 'banner', role: 'alert', hidden: true});
const main = el('main');
const brand = () => el('strong', {class: 'brand'}, el('img', {src: 'page/parley.svg', alt: ''}), 'Parley');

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
    return {caller: {name: loginName(), roles: ['parley-auditor']}, node: headers.get('Parley-Served-By')?.split('~')[0], playground: []};
  }
}

async function start() {
  try {
    const {caller, node, playground} = await identify();
    const ranked = Object.keys(ROLES);
    const hasReadLimits = caller.rights && !(caller.rights.readStreams.includes('**') && caller.rights.readNames.includes('*'));
    user = {name: caller.name, node, playground, hasReadLimits, may: role => ranked.slice(ranked.indexOf(role)).some(one => caller.roles.includes(one))};
    document.title = `Parley · ${node}`;
    navigate();
  } catch (failure) {
    if (isForbidden(failure)) {
      showLogin(messageOf(failure));
    } else if (isLoggedIn()) {
      report(messageOf(failure));
      setTimeout(start, 2000);
    }
  }
}

function navigate() {
  const current = user;
  if (!current) {
    return;
  }
  const views = VIEWS.filter(one => one.allowed?.(current) ?? current.may('parley-reader'));
  const chosen = views.find(one => `#${one.id}` === location.hash.split('?')[0]) ?? views[0];
  const links = views.map(one => el('a', {href: `#${one.id}`, 'aria-current': one === chosen && 'page'}, icon(one.outline), one.title));
  view?.close();
  header.hidden = false;
  show(
    header,
    el('div', {class: 'identity'}, brand(), el('span', {class: 'node', title: `Connected to node ${current.node}`}, current.node)),
    el('nav', {'aria-label': 'Main'}, links),
    el('div', {class: 'user'}, el('span', {}, current.name), button('Log out', () => showLogin())),
  );
  view = new View(main, current, report);
  chosen.open(view);
  scrollTo(0, 0);
}

/**
 * The last data stays, in grey, until the node responds again.
 * @param {string | null} problem
 */
function report(problem) {
  banner.hidden = problem === null;
  show(banner, problem && `${problem.replace(/\.?$/, '.')} ${view ? 'The data below may be out of date. ' : ''}Retrying…`);
  main.classList.toggle('outdated', problem !== null);
}

function showLogin(problem = '') {
  const name = main.querySelector('.login input')?.value;
  logOut();
  view?.close();
  view = undefined;
  user = undefined;
  report(null);
  header.hidden = true;
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    logIn(String(form.get('name')).trim(), form.get('secret'));
    start();
  };
  // A customer who checks a statement has no login.
  const dialogs = el('div');
  const guest = new View(dialogs, {name: '', node: '', playground: [], may: () => false}, () => {});
  main.replaceChildren(
    el(
      'form',
      {class: 'login panel form', onsubmit},
      brand(),
      el('h1', {}, 'Log in'),
      problem && el('div', {class: 'notice bad', role: 'alert'}, el('strong', {}, 'Login failed'), el('p', {}, problem)),
      field('Username', input('name', {autocomplete: 'username', required: false, value: name})),
      field('Password', input('secret', {type: 'password', autocomplete: 'current-password'})),
      submit('Log in'),
      hint('To use a token, leave the username empty and paste the token as the password.'),
      verifyFileButton(guest),
    ),
    dialogs,
  );
  main.querySelector(name ? '[name=secret]' : 'input').focus();
}

document.body.replaceChildren(header, el('div', {class: 'workspace'}, banner, main));
whenLoggedOut(showLogin);
addEventListener('hashchange', navigate);
if (isLoggedIn()) {
  start();
} else {
  showLogin();
}
