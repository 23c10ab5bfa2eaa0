/**
 * The life cycle of the open tab of the page: drawing, polling, dialogs and error messages.
 *
 * The class View has nothing to do with Parley's views, which add entries up. Modules that deal with both call this one `tab`.
 */

import {Refusal, forgetWrites} from './client.js';
import {el, show} from './dom.js';
import {button, toolbar} from './ui.js';

const TOAST_MILLIS = 8000;

/** @typedef {{name: string, alias?: string, node: string, playground: string[], roles?: string[], rights?: Record<string, string[]>, hasReadLimits?: boolean, may(role: string): boolean, mayAppend?(stream: string): boolean}} User */

/** @typedef {(form: FormData) => unknown} Task may resolve to a message for the user */

/** @param {unknown} failure */
export const messageOf = failure => (failure instanceof Error ? failure.message : String(failure));

/**
 * Whether the node rejected a request's parameters, so that a retry is pointless.
 * @param {unknown} failure
 */
export const isInvalid = failure => failure instanceof Refusal && failure.status === 400;

/** @param {unknown} failure */
export const isForbidden = failure => failure instanceof Refusal && failure.status === 403;

/** Ends an action whose confirmation the user has declined. */
class Declined extends Error {}

/** The open tab. It draws, polls and runs the user's actions until another tab is opened. */
export class View {
  #ending = new AbortController();
  #content = el('div', {class: 'content'});
  #root;
  #report;

  /** @type {Map<unknown, unknown>} */
  #failures = new Map();

  /**
   * @param {HTMLElement} root the element that it fills
   * @param {User} user
   * @param {(failure: unknown) => void} report is told why the data is out of date, or null
   */
  constructor(root, user, report) {
    this.user = user;
    this.#root = root;
    this.#report = report;
    root.replaceChildren(this.#content, el('div', {class: 'toasts', role: 'status'}));
    forgetWrites();
  }

  /** Aborted when the view closes. */
  get signal() {
    return this.#ending.signal;
  }

  /** @param {unknown[]} children */
  show(...children) {
    if (!this.signal.aborted) {
      show(this.#content, ...children);
    }
  }

  /**
   * Records the outcome of a background task. The outage banner stays while the last run of any task has failed.
   * @param {unknown} task
   * @param {unknown} failure null after a success
   */
  tell(task, failure) {
    if (this.signal.aborted) {
      return;
    }
    if (failure === null) {
      this.#failures.delete(task);
    } else {
      this.#failures.set(task, failure);
    }
    this.#report([...this.#failures.values()][0] ?? null);
  }

  /**
   * Polls from now on, never twice at once, and not in a hidden tab.
   * @param {number} millis
   * @param {() => Promise<unknown>} task
   * @returns {() => Promise<void>} runs the task at once, without waiting for the next poll
   */
  every(millis, task) {
    let running = false;
    const run = async () => {
      if (running || document.hidden) {
        return;
      }
      running = true;
      try {
        await task();
        this.tell(task, null);
      } catch (failure) {
        this.tell(task, failure);
      } finally {
        running = false;
      }
    };
    const timer = setInterval(run, millis);
    this.signal.addEventListener('abort', () => clearInterval(timer));
    run();
    return run;
  }

  /**
   * A listener for a button or a form. A form shows its error in place; other outcomes are toasts.
   * @param {Task} task
   */
  action(task) {
    return async (/** @type {Event} */ event) => {
      event.preventDefault();
      const source = /** @type {HTMLElement} */ (event.currentTarget);
      if (source.hasAttribute('aria-busy')) {
        return;
      }
      const form = source instanceof HTMLFormElement ? source : undefined;
      source.setAttribute('aria-busy', 'true');
      form?.querySelector('output')?.remove();
      try {
        const message = await task(new FormData(form));
        if (typeof message === 'string') {
          this.toast('good', message);
        }
      } catch (failure) {
        if (failure instanceof Declined || failure === this.signal.reason) {
          return;
        }
        if (form?.isConnected) {
          form.appendChild(el('output', {class: 'notice bad', role: 'alert'}, messageOf(failure))).scrollIntoView({block: 'nearest'});
        } else {
          this.toast('bad', messageOf(failure));
        }
      } finally {
        source.removeAttribute('aria-busy');
      }
    };
  }

  /**
   * Opens a modal form, which closes once its task succeeds.
   * @param {{title: string, verb: string, danger?: boolean, content: unknown}} form
   * @param {(form: FormData, initial: FormData) => unknown} task also gets the form as it was when it opened
   * @returns {HTMLDialogElement}
   */
  dialog(form, task) {
    forgetWrites();
    return this.#dialog(form, task);
  }

  /** @type {View['dialog']} */
  #dialog({title, verb, danger, content}, task) {
    const onsubmit = this.action(async form => {
      const message = await task(form, initial);
      dialog.close();
      return message;
    });
    const buttons = toolbar(button('Cancel', () => dialog.close()), el('button', {class: danger ? 'primary danger' : 'primary'}, verb));
    const dialog = this.modal(title, el('form', {class: 'form', onsubmit}, el('h2', {}, title), content, buttons));
    const initial = new FormData(dialog.querySelector('form') ?? undefined);
    return dialog;
  }

  /**
   * Asks before an action goes on. If the user declines, the action ends and its form stays open.
   * @param {string} verb
   * @param {unknown} content
   * @returns {Promise<unknown>}
   */
  confirm(verb, content) {
    return new Promise((resolve, reject) => {
      const dialog = this.#dialog({title: `${verb}?`, verb, danger: true, content}, resolve);
      dialog.addEventListener('close', () => reject(new Declined()));
    });
  }

  /**
   * @param {string} title
   * @param {HTMLElement} content
   * @returns {HTMLDialogElement}
   */
  modal(title, content) {
    const dialog = el('dialog', {'aria-label': title, onclose: () => dialog.remove()}, content);
    this.#root.append(dialog);
    dialog.showModal();
    return dialog;
  }

  /**
   * Warnings and errors stay until they are dismissed. An outcome that comes after this tab was left is shown in the open one.
   * @param {'good' | 'warning' | 'bad'} tone
   * @param {string} message
   */
  toast(tone, message) {
    const toast = el('div', {class: `notice ${tone}`}, el('span', {}, message));
    toast.append(button('×', () => toast.remove(), {'aria-label': 'Dismiss'}));
    this.#root.querySelector(':scope > .toasts')?.replaceChildren(toast);
    if (tone === 'good') {
      setTimeout(() => toast.remove(), TOAST_MILLIS);
    }
  }

  close() {
    this.#ending.abort();
  }
}
