import {Changes} from '../changes.js';
import {call, path} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {origin, size, time} from '../text.js';
import {save} from './log.js';

/** More than that is saved, not shown. */
const SHOWN = 64 * 1024;

/** Named values: found, looked at, and written in place. */
export function registers(view) {
  const list = new List(view, 'registers', draw);
  const open = new Map();
  const changes = new Changes(one => ({
    id: one.stamp,
    at: one.timestamp,
    text: `${one.mediaType ? `${size(one.size)} written` : 'deleted'} by ${origin(one.origin)}`,
  }));

  function draw() {
    changes.see(list.items);
    view.show(
      el('h1', {}, 'Registers'),
      el('p', {class: 'tools'}, list.search()),
      view.user.may('parley-writer') && writing(view, list),
      list.items.length === 0 && el('p', {}, 'None yet.'),
      el('ul', {class: 'registers'}, list.items.map(line)),
      list.more(),
    );
  }

  function line(one) {
    const about = one.mediaType ? `${one.mediaType}, ${size(one.size)}, written` : 'deleted';
    return el(
      'li',
      {'data-key': one.name},
      el(
        'details',
        {ontoggle: event => (event.target.open ? look(one.name) : forget(one.name))},
        el('summary', {}, el('strong', {}, one.name), el('span', {class: 'hint'}, ` ${about} ${time(one.timestamp)} by ${origin(one.origin)}`)),
        open.has(one.name) && [value(open.get(one.name)), changes.of(one.name)],
      ),
    );
  }

  function forget(name) {
    open.delete(name);
    draw();
  }

  function isBeingEdited(name) {
    const focused = document.activeElement;
    return open.get(name)?.edited || (focused?.nodeName === 'TEXTAREA' && focused.form.dataset.key === name);
  }

  async function look(name) {
    let shown;
    try {
      const answer = await call('GET', path('registers', name), {signal: view.signal});
      const bytes = new Uint8Array(await answer.arrayBuffer());
      const type = answer.headers.get('Content-Type') ?? '';
      const tag = answer.headers.get('ETag');
      shown = {name, type, tag, read: tag, text: textOf(type, bytes)};
    } catch (failure) {
      shown = {name, failure: failure.message};
    }
    if (!isBeingEdited(name)) {
      open.set(name, shown);
    }
    draw();
  }

  function value(one) {
    if (one.failure) {
      return el('p', {class: 'bad'}, one.failure);
    }
    const saving = el(
      'button',
      {type: 'button', onclick: view.action(() => save(path('registers', one.name), one.name), 'Saved.')},
      'Save the bytes',
    );
    if (one.text === undefined) {
      return el('p', {class: 'actions'}, 'It is no short text, and not shown here. ', saving);
    }
    const write = async event => {
      const field = event.currentTarget.elements.text;
      const text = field.value;
      // Only over what is shown: what somebody else wrote meanwhile is not lost.
      const answer = await call('PUT', path('registers', one.name), {body: text, headers: {'Content-Type': one.type, 'If-Match': one.tag}});
      Object.assign(one, {edited: field.value !== text, text, tag: answer.headers.get('ETag') ?? one.tag});
      list.refresh();
      return 'Written.';
    };
    const remove = async () => {
      if (!confirm(`Delete the register "${one.name}" on all nodes?`)) {
        return 'Nothing was deleted.';
      }
      await call('DELETE', path('registers', one.name), {headers: {'If-Match': one.tag}});
      open.delete(one.name);
      list.refresh();
      return '';
    };
    return el(
      'form',
      {'data-key': one.name, onsubmit: view.action(write), oninput: () => (one.edited = true)},
      el('textarea', {'data-key': one.read, name: 'text', rows: 6, 'aria-label': `Value of ${one.name}`, readonly: !view.user.may('parley-writer')}, one.text),
      view.user.may('parley-writer') && [
        el('button', {}, 'Write'),
        ' ',
        el('button', {type: 'button', class: 'danger', onclick: view.action(remove)}, 'Delete …'),
        ' ',
      ],
      saving,
    );
  }

  draw();
  view.every(2000, async () => {
    await list.look();
    // A value that is being edited keeps its old tag, so that writing it cannot hide a newer one.
    const outdated = one => open.has(one.name) && !isBeingEdited(one.name) && open.get(one.name).tag !== `"${one.stamp}"`;
    await Promise.all(list.items.filter(outdated).map(one => look(one.name)));
  });
}

/** Text that comes out of a text field as it went in: short, in UTF-8, with plain line ends; else undefined. */
function textOf(type, bytes) {
  const foreign = /charset=(?!"?utf-8)/i.test(type);
  if (foreign || bytes.length > SHOWN || bytes.includes(13) || bytes.includes(0)) {
    return undefined;
  }
  try {
    return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytes);
  } catch {
    return undefined;
  }
}

function writing(view, list) {
  const write = async event => {
    const form = event.currentTarget;
    const fields = new FormData(form);
    await call('PUT', path('registers', fields.get('name')), {
      body: fields.get('text'),
      headers: {'Content-Type': 'text/plain; charset=utf-8', 'If-None-Match': '*'},
    });
    form.reset();
    list.refresh();
    return 'Written.';
  };
  return el(
    'form',
    {class: 'line', 'data-key': 'new', onsubmit: view.action(write)},
    el('label', {}, 'New register ', el('input', {name: 'name', required: true})),
    el('label', {}, 'with ', el('input', {name: 'text'})),
    el('button', {}, 'Write'),
  );
}
