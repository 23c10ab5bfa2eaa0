/** Loading, refreshing and retrying for one section of the customer's page. */

import {Refusal} from '../client.js';
import {el} from '../dom.js';
import {keyed, notice} from '../ui.js';

/** @import {View} from '../view.js' */

/** Many customers may leave the page open, so it asks rarely. */
const REFRESH_MILLIS = 60_000;
const RETRY_MILLIS = 5000;
const TICK_MILLIS = 1000;

/** A part of the page that loads by itself, so that a slow or failing one does not hold up the others. */
export class Part {
  #task;
  #draw;
  #due = 0;
  #runs = 0;

  /** @type {unknown} */
  #failure;

  /**
   * @param {View} tab
   * @param {() => Promise<unknown>} task gives true if its result is likely to change soon
   * @param {() => void} draw
   */
  constructor(tab, task, draw) {
    this.#task = task;
    this.#draw = draw;
    this.firstLoad = this.reload();
    tab.every(TICK_MILLIS, async () => performance.now() >= this.#due && this.reload());
  }

  async reload() {
    const run = ++this.#runs;
    this.#due = Infinity;
    const [failure, isSoon] = await this.#task().then(
      result => [undefined, result === true],
      error => [error, !isLasting(error)],
    );
    if (run === this.#runs) {
      this.#failure = failure;
      this.#due = performance.now() + (isSoon ? RETRY_MILLIS : REFRESH_MILLIS);
      this.#draw();
    }
  }

  /**
   * The notice that stands in for the part if its last load has failed.
   * @param {string} subject such as "The totals"
   */
  problem(subject) {
    const failure = this.#failure;
    const text = isLasting(failure) ? failure.message : 'This page tries again in a few seconds.';
    return failure === undefined ? undefined : keyed(`/${subject}`, notice('warning', el('strong', {}, `${subject} cannot be shown`), el('p', {}, text)));
  }
}

/**
 * @param {unknown} failure
 * @returns {failure is Refusal}
 */
const isLasting = failure => failure instanceof Refusal && failure.status < 500 && failure.status !== 429;
