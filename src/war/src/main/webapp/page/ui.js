/** The small components that all tabs share, such as headings, panels, badges and form fields. */

import {el} from './dom.js';
import {origin, time} from './text.js';

/** @typedef {'good' | 'warning' | 'bad' | 'info' | 'neutral'} Tone */

/** @type {(title: string, description: string, ...tools: unknown[]) => HTMLElement} */
export const heading = (title, description, ...tools) =>
  el('div', {class: 'heading', 'data-key': '/heading'}, el('div', {}, el('h1', {}, title), hint(description)), toolbar(tools));

/** @type {(head: {title: string, description?: string, tools?: unknown}, ...content: unknown[]) => HTMLElement} */
export const panel = ({title, description, tools}, ...content) =>
  el(
    'section',
    {class: 'panel', 'data-key': title},
    el('div', {class: 'panel-head'}, el('div', {}, el('h2', {}, title), description && hint(description)), toolbar(tools)),
    content,
  );

/** @type {(...content: unknown[]) => HTMLElement} */
export const toolbar = (...content) => el('div', {class: 'toolbar'}, content);

/** @type {(...content: unknown[]) => HTMLElement} */
export const footer = (...content) => el('div', {class: 'panel-foot', 'data-key': '/footer'}, content);

/** @param {string} text */
export const hint = text => el('p', {class: 'hint'}, text);

/** @type {(tone: Tone, text: string, explanation?: string) => HTMLElement} */
export const badge = (tone, text, explanation) => el('span', {class: `badge ${tone}`, title: explanation}, text);

/** @type {(tone: Tone, ...content: unknown[]) => HTMLElement} */
export const notice = (tone, ...content) => el('div', {class: `notice ${tone}`, role: 'status', 'data-key': '/notice'}, content);

/** @type {(key: string, element: HTMLElement) => HTMLElement} siblings of one kind, such as notices, need keys of their own */
export function keyed(key, element) {
  element.dataset.key = key;
  return element;
}

/** @type {(title: string, advice?: string) => HTMLElement} */
export const empty = (title, advice) => el('div', {class: 'empty', 'data-key': '/empty'}, el('strong', {}, title), advice && hint(advice));

export const loading = () => empty('Loading…');

/** @type {(label: string, onclick: (event: Event) => unknown, attributes?: object) => HTMLElement} */
export const button = (label, onclick, attributes) => el('button', {type: 'button', onclick, ...attributes}, label);

/** @type {(label: string, source: HTMLElement) => HTMLElement[]} a button that copies the element's text, and its outcome */
export function copyTools(label, source) {
  const outcome = el('span', {class: 'hint', role: 'status'});
  async function copy() {
    try {
      await navigator.clipboard.writeText(source.textContent ?? '');
      outcome.textContent = 'Copied.';
    } catch {
      // Without HTTPS, a page has no clipboard.
      getSelection()?.selectAllChildren(source);
      outcome.textContent = 'It is selected. Copy it with the keyboard.';
    }
  }
  return [outcome, button(label, copy, {class: 'primary'})];
}

/** @param {string} label */
export const submit = label => el('button', {class: 'primary'}, label);

/** @type {(label: string, control: HTMLElement, help?: string) => HTMLElement} */
export const field = (label, control, help) => el('label', {class: 'field'}, el('span', {}, label), control, help && el('small', {}, help));

/** @type {(name: string, attributes?: object) => HTMLElement} */
export const input = (name, attributes) => el('input', {name, required: true, autocomplete: 'off', ...attributes});

/** @type {(choices: string[][], chosen: string, attributes: object) => HTMLElement} each choice is a value and its label */
export const select = (choices, chosen, attributes) =>
  el('select', attributes, choices.map(([value, label]) => el('option', {value, selected: value === chosen}, label)));

/** @type {(label: string, attributes: object) => HTMLElement} */
export const checkbox = (label, attributes) => el('label', {class: 'checkbox'}, el('input', {type: 'checkbox', ...attributes}), label);

/** @type {(placeholder: string, changed: (text: string) => void) => HTMLElement} */
export function filter(placeholder, changed) {
  const oninput = (/** @type {{target: HTMLInputElement}} */ event) => changed(event.target.value);
  return el('label', {class: 'filter'}, 'Filter', el('input', {type: 'search', placeholder, oninput}));
}

/** @type {(label: string, value: string, unit: string, below: HTMLElement) => HTMLElement} */
export const stat = (label, value, unit, below) =>
  el('div', {class: 'panel stat', 'data-key': label}, el('h2', {}, label), el('p', {}, el('strong', {}, value), ' ', unit), below);

/** @param {Record<string, unknown>} values by their labels; undefined ones are left out */
export const facts = values =>
  el('dl', {class: 'facts'}, Object.entries(values).map(([label, value]) => value !== undefined && el('div', {}, el('dt', {}, label), el('dd', {}, value))));

/** @type {(at: string, format?: (at: string) => string) => HTMLElement} */
export const timestamp = (at, format = time) => el('time', {datetime: at, title: at}, format(at));

/** @param {string} id */
export const originName = id => el('code', {title: id}, origin(id));

/** @param {string} outline an SVG path on a grid of 20 by 20 */
export const icon = outline => el('svg', {class: 'icon', viewBox: '0 0 20 20', 'aria-hidden': 'true'}, el('path', {d: outline}));
