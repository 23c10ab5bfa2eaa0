import {el} from '../dom.js';
import {appendButton} from '../entry.js';
import {loadButton} from '../load/drop.js';
import {panel} from '../ui.js';

/** @import {View} from '../view.js' */

const TUTORIALS = {
  'replication.md': 'Split a cluster and watch it converge',
  'audit-trail.md': 'Keep an audit trail that others can verify',
  'usage-metering.md': 'Meter usage and close a month',
  'branch-sales.md': 'Collect the sales of shops that go offline',
};

/** @param {string} text */
const code = text => el('code', {}, text);

/**
 * What this user can do first in a cluster without entries.
 * @param {View} view
 */
export function firstSteps(view) {
  const append = view.user.may('parley-writer')
    ? ['Drop a file on this page, press Append entry, or run ', code('parley append orders orders.jsonl'), '.']
    : ['You may only read, so ask a user with the role ', code('parley-writer'), '.'];
  const define = view.user.may('parley-admin') ? 'Define one' : 'An administrator defines one';
  const tutorials = Object.entries(TUTORIALS).map(([file, job]) => el('li', {}, `${job}: `, code(file)));
  return panel(
    {title: 'First steps', description: 'The log has no entries', tools: [loadButton(view), appendButton(view, {})]},
    el(
      'ol',
      {class: 'steps'},
      step('Append entries.', append, ' They appear under ', el('a', {href: '#streams'}, 'Streams'), '.'),
      step('Get totals from a view.', `${define} under `, el('a', {href: '#views'}, 'Views'), '.'),
      step('Follow a tutorial.', 'They are in the folder ', code('src/docs/tutorials'), ' of Parley’s source or distribution.', el('ul', {}, tutorials)),
    ),
  );
}

/** @type {(title: string, ...content: unknown[]) => HTMLElement} */
const step = (title, ...content) => el('li', {}, el('strong', {}, title), ' ', content);
