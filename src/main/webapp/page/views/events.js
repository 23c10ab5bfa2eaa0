import {get} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {sentence, time} from '../text.js';

const SIGNS = {info: '·', warning: '!', error: '✕'};

/** Events as lines, the newest first. */
export function eventList(items) {
  return el(
    'ol',
    {class: 'events'},
    items.map(event =>
      el(
        'li',
        {class: event.severity},
        el('span', {class: 'sign', title: event.severity}, SIGNS[event.severity]),
        el('time', {datetime: event.time}, time(event.time)),
        el('span', {}, sentence(event.text)),
      ),
    ),
  );
}

/** So few that refused logins cannot bury the other events. */
const AUDITED = 20;

/** An audited call as an event. */
function call({time: at, caller, from, method, path, status, times}) {
  const refused = status >= 400;
  const what = `${method} ${path.replace(/^.*?\/api\/v1/, '')}${times > 1 ? `, and ${times - 1} more like it` : ''}`;
  const who = caller?.replace(/^\?/, 'Somebody who claims to be ') ?? 'Somebody';
  return {time: at, severity: refused ? 'warning' : 'info', text: `${who} at ${from} ${refused ? `was refused (${status}):` : 'called'} ${what}`};
}

/** All that happened. Administrators also see the latest changes and refused calls. */
export function events(view) {
  const list = new List(view, 'events', draw);
  let audited = [];

  function draw() {
    const all = [...list.items, ...audited].sort((one, other) => other.time.localeCompare(one.time));
    view.show(
      el('h1', {}, 'What happened'),
      el('p', {class: 'hint'}, `As ${view.user.node} saw it; other nodes may have seen it differently.`),
      all.length > 0 ? eventList(all) : el('p', {}, 'Nothing yet.'),
      list.more(),
    );
  }

  draw();
  view.every(2000, async () => {
    if (view.user.may('parley-admin')) {
      audited = (await get(`audit?limit=${AUDITED}`, {signal: view.signal})).items.map(call);
    }
    await list.look();
  });
}
