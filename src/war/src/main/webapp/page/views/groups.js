/** The Groups tab, which lists the consumer groups. */

import {el} from '../dom.js';
import {List} from '../list.js';
import {table} from '../table.js';
import {number, size} from '../text.js';
import {badge, empty, heading, panel} from '../ui.js';
import {group} from './group.js';
import {lagText, parkedCount} from './partitions.js';
import {sinkLink, sinksOf} from './sinks/links.js';

/** @import {View} from '../view.js' */
/** @import {Summary} from './group.js' */

/**
 * The consumer groups, or the one that the address names.
 * @param {View} view
 */
export function groups(view) {
  const name = new URLSearchParams(location.hash.replace(/^[^?]*/, '')).get('group');
  if (name) {
    group(view, name);
    return;
  }

  /** @type {List<Summary>} */
  const list = new List(view, 'groups', draw);
  /** @type {Map<string, string>} */
  let sinks = new Map();

  function draw() {
    view.show(
      heading('Groups', 'Consumers that share the partitions of some streams'),
      panel({title: 'Consumer groups'}, list.content(groupTable(list.items, sinks), noGroups(view))),
    );
  }

  draw();
  view.every(2000, async () => {
    await list.load();
    sinks = await sinksOf(view, list.items.map(one => one.name));
    draw();
  });
}

/** @param {string} [sink] */
const sinkTag = sink => sink && el('span', {class: 'tag'}, sinkLink(sink, 'Open sink'));

/** @type {(summaries: Summary[], sinks: Map<string, string>) => HTMLElement} */
const groupTable = (summaries, sinks) =>
  table(summaries, {
    label: 'Groups',
    key: one => one.name,
    stacked: true,
    columns: [
      ['Name', one => [el('a', {href: `#groups?${new URLSearchParams({group: one.name})}`}, one.name), sinkTag(sinks.get(one.name))]],
      ['Streams', one => one.streams.join(' '), 'fill wide'],
      ['Members', one => (one.statistics.members > 0 ? number(one.statistics.members) : badge('warning', 'None')), 'number'],
      ['Partitions', one => number(one.partitions), 'number'],
      ['Lag', one => lagText(one.lag), 'number'],
      ['State', one => size(one.statistics.stateBytes), 'number'],
      ['Parked', one => parkedCount(one.statistics.parked), 'number'],
    ],
  });

/** @param {View} view */
function noGroups(view) {
  if (!view.user.may('parley-writer')) {
    return empty('No groups yet', 'A group appears here if you may read its name and all its streams.');
  }
  const command = [
    `curl -u USER -X PUT ${new URL('api/v1/groups/billing', document.baseURI)}`,
    `-H 'Content-Type: application/json' -d '{"streams":["orders.*"]}'`,
  ];
  const advice = empty('No groups yet', 'A Java processor creates its group when it starts. To create one over HTTP:');
  advice.append(el('pre', {}, command.join(' \\\n  ')));
  return advice;
}
