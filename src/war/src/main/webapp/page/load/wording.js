/**
 * The node's messages in the page's terms. They are written for the command, so they advise its flags and name files by their sources.
 *
 * Where buttons give the next step, a problem's `text` is shown, or else its message without the advice about flags. Where there are
 * none, the advice stays, and each flag becomes the label of its control. What stands in double quotes comes from the file, and is
 * neither a flag nor the end of a sentence.
 */

import {capitalised} from '../text.js';
import {OPTIONS, optionText} from './options.js';

/** @import {Load} from './history.js' */
/** @typedef {{fileOf: (load: string) => string, of: (problem: {message: string, text?: string, choices?: unknown[]}) => string}} Wording */

const UNKNOWN = 'an earlier file';

const QUOTED = /"(?:[^"\\]|\\.)*"/g;

/** While a message is reworded, a number between two characters for private use stands for each quoted text. */
const HIDDEN = /\uE000(\d+)\uE001/g;

const FLAG = /(?<![\w-])--([a-z]+(?:-[a-z]+)*)/g;

/** A flag, with the words before it that matter, and the word after it, which may be its value. */
const USE = /(such as |as in |\b(?:an?|another) )?(?<![\w-])--([a-z]+(?:-[a-z]+)*)( '[^']*'| \S*[^\s.,;:)])?/g;

/** @type {Record<string, string>} The flags that are no options of a load, but have a place on the screen. */
const CONTROLS = {undo: '“Undo” under Loads', loads: 'the table Loads', dryRun: 'check', remember: '“Columns” on the stream’s page'};

/** @param {string} flag without its dashes */
const nameOf = flag => flag.replace(/-(.)/g, (_, letter) => letter.toUpperCase());

/** @param {string} text */
const flagsIn = text => [...text.matchAll(FLAG)].map(([, flag]) => nameOf(flag));

/** @type {(use: string, lead: string | undefined, flag: string, next: string | undefined) => string} */
function labelled(use, lead = '', flag = '', next = '') {
  const name = nameOf(flag);
  const option = OPTIONS[name];
  if (!option) {
    return `${lead}${CONTROLS[name] ?? flag.replaceAll('-', ' ')}${next}`;
  }
  const word = next.trim();
  const isExample = /^(such as|as in)/.test(lead);
  const isValue = option.values ? word in option.values : option.example !== undefined && word !== '' && (isExample || /^['\uE000\d]|^[A-Z][A-Z\d-]+$|\.\w/.test(word));
  const label = `“${optionText(name, isValue ? word.replace(/^'(.*)'$/, '$1') : true)}”`;
  return `${lead || 'the option '}${label}${isValue ? '' : next.replace(USE, labelled)}`;
}

/** @type {(text: string, hasButtons: boolean) => string} */
function withoutFlags(text, hasButtons) {
  const isUseful = (/** @type {string} */ part) => flagsIn(part).every(name => !hasButtons && (name in OPTIONS || name in CONTROLS));
  const parts = text.replace(/ \(([^()]|\([^()]*\))*\)/g, aside => (isUseful(aside) ? aside : '')).split(/(?<=[;.]) /);
  // The first part states the fact, even if it names a flag.
  return parts
    .filter((part, i) => i === 0 || isUseful(part))
    .join(' ')
    .replace(/; (?=[A-Z][a-z])/g, '. ')
    .replace(/give --undo (.+)/, 'press “Undo” beside $1')
    .replace(USE, labelled);
}

/** @type {(stream: string, loads: Load[]) => Wording} */
export function wording(stream, loads) {
  /** @param {string} name of a load, such as `sales:#0123456789abcdef@2`, or of a source, such as `sales:sales.csv#2` */
  function fileOf(name) {
    const known = loads.find(({load}) => load === name || load.startsWith(`${name}@`));
    const alias = name.startsWith(`${stream}:`) ? name.slice(stream.length + 1).replace(/(#\d+)?(@\d+)?$/, '') : name;
    return known?.file ?? (/#[0-9a-f]{16}/.test(name) ? UNKNOWN : alias);
  }

  /** @param {string} text */
  function withFileNames(text) {
    const prefix = stream.replace(/\W/g, '\\$&');
    const source = new RegExp(`(?:(?:the )?source )?(?:"(${prefix}:[^"]+)"|(?<![\\w.-])(${prefix}:\\S*[^\\s.,;:)]))`, 'g');
    const named = text.replace(/(?<=is new,|is loaded) as source "[^"]*"/, ' as another file').replace(source, (_, quoted, bare) => fileOf(quoted ?? bare));
    return named.replaceAll(`load ${UNKNOWN}`, `load of ${UNKNOWN}`);
  }

  /** @type {Wording['of']} */
  function of({message, text = message, choices = []}) {
    /** @type {string[]} */
    const quotes = [];
    // A question comes before anything is stored.
    const chosen = choices.length > 0 ? text.replace(/(?<=[.?]) Nothing was appended(\.|$)/, '') : message;
    const masked = withFileNames(chosen).replace(QUOTED, quote => `\uE000${quotes.push(quote) - 1}\uE001`);
    const plain = withoutFlags(masked.replace(/got (.+), want its format/, '$1 needs a format'), choices.length > 0);
    // A file's name keeps its spelling.
    return (/^\S+\.\w/.test(plain) ? plain : capitalised(plain)).replace(HIDDEN, (/** @type {string} */ all, /** @type {number} */ index) => quotes[index] ?? all).replace(/;$|(?<![.?])$/, '.');
  }

  return {fileOf, of};
}
