/**
 * Elements from descriptions, and descriptions put over what is shown: only what differs is touched,
 * so nothing flickers, and focus, selection and what somebody is typing stay.
 */

const SVG = 'http://www.w3.org/2000/svg';
const SVG_NAMES = new Set(['svg', 'path']);

/** An element. Text is never taken for markup; names that begin with "on" are listeners. */
export function el(name, attributes = {}, ...children) {
  const made = SVG_NAMES.has(name) ? document.createElementNS(SVG, name) : document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith('on')) {
      made[key] = value;
    } else if (value !== undefined && value !== null && value !== false) {
      made.setAttribute(key, value === true ? '' : value);
    }
  }
  made.append(...children.flat(9).filter(child => child !== undefined && child !== null && child !== false));
  return made;
}

/** Makes the children of an element these ones. */
export function show(parent, ...children) {
  const wanted = document.createElement('div');
  wanted.append(...children.flat(9).filter(child => child !== undefined && child !== null && child !== false));
  sync(parent, wanted);
}

/**
 * An element that draws itself, to be given again and again: it is put where it belongs once, and
 * then left alone.
 */
export function own(element) {
  return element.isConnected ? element.cloneNode(false) : element;
}

const keyOf = node => node.getAttribute?.('data-key') ?? null;

/** Elements with a key are found wherever they were, others in their order. */
function sync(old, wanted) {
  const keyed = new Map([...old.children].filter(keyOf).map(child => [keyOf(child), child]));
  // Removed first, or their successors would be moved and lose the focus.
  const keys = new Set([...wanted.children].map(keyOf));
  keyed.forEach((child, key) => keys.has(key) || child.remove());
  let at = old.firstChild;
  for (const next of [...wanted.childNodes]) {
    const present = keyOf(next) === null ? at : keyed.get(keyOf(next));
    if (!present || present.nodeName !== next.nodeName || keyOf(present) !== keyOf(next)) {
      old.insertBefore(next, at);
      continue;
    }
    if (present === at) {
      at = at.nextSibling;
    } else {
      old.insertBefore(present, at);
    }
    update(present, next);
  }
  while (at) {
    const rest = at;
    at = at.nextSibling;
    // What an action has said stays below it.
    if (rest.nodeName !== 'OUTPUT') {
      rest.remove();
    }
  }
}

function update(old, wanted) {
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== wanted.data) {
      old.data = wanted.data;
    }
    return;
  }
  if (old.hasAttribute('data-own')) {
    return;
  }
  for (const {name} of [...old.attributes]) {
    // A running action owns this attribute.
    if (!wanted.hasAttribute(name) && name !== 'aria-busy') {
      old.removeAttribute(name);
    }
  }
  for (const {name, value} of wanted.attributes) {
    if (old.getAttribute(name) !== value) {
      old.setAttribute(name, value);
    }
  }
  for (const listener of ['onclick', 'oninput', 'onchange', 'onsubmit']) {
    old[listener] = wanted[listener];
  }
  sync(old, wanted);
}
