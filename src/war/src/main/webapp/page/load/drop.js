/** Takes a file that is dropped anywhere on the page to the screen that loads it. */

import {button} from '../ui.js';

/** @import {User, View} from '../view.js' */

/** @type {File | undefined} The dropped file waits here until the load screen opens, because an address cannot carry it. */
let dropped;

/** @type {((file: File) => void) | undefined} */
let receiver;

/** @param {string | null} [stream] */
const addressOf = stream => `#streams?${new URLSearchParams({show: 'load', ...(stream && !stream.includes('*') && {stream})})}`;

/** @type {(view: View, stream?: string) => HTMLElement | false} */
export const loadButton = (view, stream) => view.user.may('parley-writer') && button('Load a file', () => (location.hash = addressOf(stream)));

/**
 * Opens the load screen with this file.
 * @type {(file: File, stream?: string | null) => void}
 */
export function openFile(file, stream) {
  dropped = file;
  location.hash = addressOf(stream);
}

/**
 * Passes on the file that has opened the screen, and those that are dropped while it is open.
 * @type {(view: View, listener: (file: File) => void) => void}
 */
export function onFile(view, listener) {
  receiver = listener;
  view.signal.addEventListener('abort', () => (receiver = undefined));
  if (dropped) {
    listener(dropped);
    dropped = undefined;
  }
}

/** @param {() => User | undefined} currentUser */
export function acceptDrops(currentUser) {
  // A dialog may have a file field of its own.
  /** @param {DragEvent} event */
  const isWelcome = event => event.dataTransfer?.types.includes('Files') && currentUser()?.may('parley-writer') && !document.querySelector('dialog[open]');
  addEventListener('dragover', event => {
    if (isWelcome(event)) {
      event.preventDefault();
      document.body.classList.add('dropping');
    }
  });
  addEventListener('dragleave', event => event.relatedTarget ?? document.body.classList.remove('dropping'));
  addEventListener('drop', event => {
    document.body.classList.remove('dropping');
    const files = event.dataTransfer?.files;
    if (!files?.length || !isWelcome(event)) {
      return;
    }
    event.preventDefault();
    if (files.length > 1) {
      alert('Drop one file at a time.');
    } else if (receiver) {
      receiver(files[0]);
    } else {
      const [tab, query] = location.hash.split('?');
      openFile(files[0], tab === '#streams' ? new URLSearchParams(query).get('stream') : undefined);
    }
  });
}
