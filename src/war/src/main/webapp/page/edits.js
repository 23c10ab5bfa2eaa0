/** Saves only what was edited in a form, so that what others have changed in its other fields stays. */

/** @import {View} from './view.js' */

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
const isObject = value => typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** @type {(...objects: object[]) => string[]} */
const keysOf = (...objects) => [...new Set(objects.flatMap(Object.keys))];

/** @type {(one: unknown, other: unknown) => boolean} compares JSON values, whatever the order of their members */
export const isSame = (one, other) =>
  isObject(one) && isObject(other) ? keysOf(one, other).every(key => isSame(one[key], other[key])) : JSON.stringify(one) === JSON.stringify(other);

/**
 * Applies a form's edits to what is stored now. A list counts as one value.
 * @param {unknown} before what the form would have saved when it was opened
 * @param {unknown} after what it would save now
 * @param {unknown} stored
 * @returns {any}
 */
export function withEdits(before, after, stored) {
  if (isSame(before, after)) {
    return stored;
  }
  const base = stored === undefined ? {} : stored;
  if (!isObject(before) || !isObject(after) || !isObject(base)) {
    return after;
  }
  const members = keysOf(after, base).map(key => [key, withEdits(before[key], after[key], base[key])]);
  return Object.fromEntries(members.filter(([, value]) => value !== undefined));
}

/** @type {WeakMap<Element, string>} what each input showed before the user changed it */
const shown = new WeakMap();

/**
 * The listeners of a form that stays on the screen, and whose untouched inputs follow the polls.
 * @param {View} view
 * @param {(edited: FormData) => Promise<string>} save gets only the edited inputs
 */
export function savingEdits(view, save) {
  /** @param {{target: HTMLInputElement}} event */
  const oninput = ({target}) => void shown.set(target, shown.get(target) ?? target.defaultValue);

  /** @param {Event} event */
  function onsubmit(event) {
    const form = /** @type {HTMLFormElement} */ (event.currentTarget);
    return view.action(async edited => {
      const inputs = [...form.querySelectorAll('input')];
      inputs.filter(one => (shown.get(one) ?? one.value) === one.value).forEach(one => edited.delete(one.name));
      const message = inputs.some(one => edited.has(one.name)) ? await save(edited) : 'Nothing changed.';
      for (const one of inputs) {
        shown.delete(one);
        one.defaultValue = String(edited.get(one.name) ?? one.defaultValue);
      }
      // An input that was typed into follows the polls again only after a reset.
      form.reset();
      return message;
    })(event);
  }
  return {oninput, onchange: oninput, onsubmit};
}
