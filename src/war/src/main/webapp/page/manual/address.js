/** Where the node serves the manual. */

import {el} from '../dom.js';

/** @param {string} file relative to `src/docs`, with an optional fragment */
export const manualAddress = file => new URL(`../manual.html?page=${file}`, import.meta.url).href;

/**
 * Opens in a new tab, so that a reader can follow the instructions in this one.
 * @type {(file: string, ...content: unknown[]) => HTMLElement}
 */
export const manualLink = (file, ...content) => el('a', {href: manualAddress(file), target: '_blank'}, content);
