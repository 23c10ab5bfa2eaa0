import {el} from './dom.js';
import {time} from './text.js';

const KEPT = 10;

/** The changes that this page has seen of the listed names. A node keeps only the present values. */
export class Changes {
  #byName = new Map();
  #describe;

  /** @param describe gives {id, at, text} for an item; another id is a change */
  constructor(describe) {
    this.#describe = describe;
  }

  /** Notes what has changed, and forgets names that are no longer listed. */
  see(items) {
    this.#byName = new Map(
      items.map(item => {
        const known = this.#byName.get(item.name) ?? [];
        const now = this.#describe(item);
        return [item.name, known[0]?.id === now.id ? known : [now, ...known].slice(0, KEPT)];
      }),
    );
  }

  /** The changes of a name, the latest first. */
  of(name) {
    return el(
      'div',
      {class: 'changes', 'data-key': '/changes'},
      el('h3', {}, 'Changes since you opened this view'),
      el('ol', {}, this.#byName.get(name).map(({at, text}) => el('li', {}, el('time', {datetime: at}, time(at)), ` ${text}`))),
    );
  }
}
