/** The entry point of the Views tab, and the list of all views. A view defines how to search and add up the entries of some streams. */

import {get} from '../../client.js';
import {el} from '../../dom.js';
import {table} from '../../table.js';
import {number, size} from '../../text.js';
import {badge, button, empty, heading, loading, panel} from '../../ui.js';
import {verifyFileButton} from '../../verify-file.js';
import {detail} from './detail.js';
import {editor} from './editor.js';
import {mainFigures} from './main-figures.js';
import {proposal} from './proposal/screen.js';
import {addressOf, sectionOf} from './query.js';
import {statementPage} from './statement.js';
import {stateOf} from './status.js';

/** @import {View} from '../../view.js' */
/** @import {Status} from './status.js' */

/**
 * The list of views, or the view, statement or editor that the address names.
 * @param {View} tab
 */
export function views(tab) {
  const query = new URLSearchParams(location.hash.replace(/^[^?]*/, ''));
  const name = query.get('view');
  if (query.get('show') === 'editor' && tab.user.may('parley-admin')) {
    editor(tab, name, {name: query.get('name') ?? '', json: query.get('definition')});
  } else if (query.get('show') === 'proposal' && tab.user.may('parley-admin')) {
    proposal(tab, query.get('stream') ?? '');
  } else if (name && sectionOf(query) === 'statement') {
    statementPage(tab, query);
  } else if (name) {
    detail(tab, name, query);
  } else {
    overview(tab);
  }
}

/** @param {View} tab */
function overview(tab) {
  const isAdmin = tab.user.may('parley-admin');
  const define = () => (location.hash = addressOf({show: 'editor'}));
  const figures = mainFigures(tab, draw);
  /** @type {Status[] | undefined} */
  let all;

  function draw() {
    const advice = isAdmin
      ? 'Drop a file on this page to get a proposal, or press Define view and pick what to count from an entry.'
      : 'Ask an administrator to define one.';
    tab.show(
      heading('Views', 'Totals and searches over the contents of entries', verifyFileButton(tab), isAdmin && button('Define view', define, {class: 'primary'})),
      panel({title: 'Views', description: `As seen from ${tab.user.node}`}, all ? (all.length > 0 ? viewTable(all, figures.cell) : empty('No views yet', advice)) : loading()),
    );
  }

  draw();
  tab.every(2000, async () => {
    all = /** @type {Status[]} */ ((await get('views', {signal: tab.signal})).items);
    figures.follow(all);
    draw();
  });
}

/** @param {number} entries */
const leftOut = entries => (entries > 0 ? badge('warning', number(entries)) : '0');

/** @type {(all: Status[], mainFigure: (one: Status) => unknown) => HTMLElement} */
const viewTable = (all, mainFigure) =>
  table(all, {
    label: 'Views',
    key: one => one.name,
    stacked: true,
    columns: [
      ['Name', one => el('a', {href: addressOf({view: one.name})}, one.name)],
      ['All time', mainFigure, 'number main-figure'],
      ['Streams', one => one.definition.streams?.join(' '), 'fill wide'],
      ['State', stateOf, 'state'],
      ['Entries', one => (one.state === 'filling' && one.entries === 0 ? '…' : number(one.entries)), 'number'],
      ['Rejected', one => leftOut(one.rejected), 'number'],
      ['Conflicts', one => leftOut(one.conflicts), 'number'],
      ['Size', one => (one.bytes === undefined ? '' : size(one.bytes)), 'number'],
    ],
  });
