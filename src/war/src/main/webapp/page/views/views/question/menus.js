/** Buttons that open a panel below them. At most one is open. */

import {el} from '../../../dom.js';

/** A panel is at most this wide. */
const WIDTH = 400;

/** @param {string} selector */
const focus = selector => /** @type {HTMLElement | null} */ (document.querySelector(selector))?.focus();

/** Tracks which menu is open, and closes it on Escape or when the pointer or the focus goes elsewhere. */
export class Menus {
  #draw;
  #opensLeftwards = false;

  /** @type {string | undefined} */
  #open;

  /**
   * @param {() => void} draw
   * @param {AbortSignal} signal removes the listeners when it is aborted
   */
  constructor(draw, signal) {
    this.#draw = draw;
    /** @param {Event} event */
    const leave = ({target}) => {
      if (this.#open && target instanceof Element && !target.closest('.menu.open')) {
        this.#open = undefined;
        draw();
      }
    };
    addEventListener('pointerdown', leave, {signal});
    addEventListener('focusin', leave, {signal});
    addEventListener('keydown', event => this.#open && this.#pressed(event), {signal});
  }

  /** @param {KeyboardEvent} event */
  #pressed(event) {
    const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
    const stops = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('.menu.open :is(.opener, .option, [type=search])')]);
    const at = stops.findIndex(one => one === event.target);
    if (event.key === 'Escape') {
      this.close();
    } else if (step && at >= 0) {
      event.preventDefault();
      stops[at + step]?.focus();
    }
  }

  /** Gives the focus back to the button. */
  close() {
    focus('.menu.open .opener');
    this.#open = undefined;
    this.#draw();
  }

  /** Draws the open panel, and puts the focus into its text field if it has one. */
  enter() {
    this.#draw();
    focus('.popup :is([type=search], textarea)');
  }

  /**
   * @param {{key: string, label: unknown, title: string, classes?: string, onopen?: () => void, beside?: HTMLElement}} menu `title` names the panel
   * @param {() => unknown} content
   */
  render({key, label, title, classes = '', onopen, beside}, content) {
    const isOpen = this.#open === key;
    /** @param {{currentTarget: HTMLElement}} event */
    const onclick = event => {
      if (isOpen) {
        this.close();
        return;
      }
      this.#open = key;
      const {left, right} = event.currentTarget.getBoundingClientRect();
      this.#opensLeftwards = left + WIDTH > innerWidth && right > WIDTH;
      onopen?.();
      this.enter();
    };
    return el(
      'div',
      {class: `menu ${classes}${isOpen ? ' open' : ''}`, 'data-key': key},
      el('button', {type: 'button', class: 'opener', 'aria-expanded': String(isOpen), onclick}, label),
      isOpen && el('div', {class: this.#opensLeftwards ? 'popup leftwards' : 'popup', role: 'group', 'aria-label': title, 'data-key': '/popup'}, content()),
      beside,
    );
  }
}

/** @type {(label: unknown, onclick: () => void, isChosen?: boolean) => HTMLElement} */
export const option = (label, onclick, isChosen) => el('button', {type: 'button', class: 'option', 'aria-current': isChosen && 'true', onclick}, label);
