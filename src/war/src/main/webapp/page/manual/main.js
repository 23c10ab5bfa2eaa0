/** Shows one page of the manual. The build copies the Markdown files of `src/docs` to `page/docs`. */

import {el} from '../dom.js';
// @ts-expect-error The build copies Marked here.
import {marked} from '../marked/lib/marked.esm.js';
import {notice} from '../ui.js';
import {manualAddress} from './address.js';

const DOCS = new URL('../docs/', import.meta.url);

/** The result is used as markup, so the address must not be able to name any other file. */
const PAGE = /^([\w-]+\/)?[\w-]+\.md$/;

/**
 * Gives the headings the ids that the manual's links expect, which are those of GitHub.
 * @param {DocumentFragment} content
 */
function nameHeadings(content) {
  /** @type {Map<string, number>} */
  const seen = new Map();
  for (const heading of content.querySelectorAll('h1, h2, h3, h4, h5, h6')) {
    const id = (heading.textContent ?? '').toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-');
    const earlier = seen.get(id) ?? 0;
    heading.id = earlier > 0 ? `${id}-${earlier}` : id;
    seen.set(id, earlier + 1);
  }
}

/** @type {(link: HTMLAnchorElement, source: URL) => void} */
function redirect(link, source) {
  const written = link.getAttribute('href') ?? '';
  const target = new URL(written, source);
  const file = target.pathname.slice(DOCS.pathname.length);
  if (/^\w+:/.test(written)) {
    // Markdown makes a link of any address, but only those of a local cluster are more than examples.
    if (link.textContent === written && target.hostname !== '127.0.0.1') {
      link.replaceWith(written);
    }
  } else if (target.href.startsWith(DOCS.href) && PAGE.test(file)) {
    link.href = manualAddress(file + target.hash);
  } else {
    // The node does not serve the source files to which some pages refer.
    const {pathname} = new URL(written, `file:///src/docs/${source.pathname.slice(DOCS.pathname.length)}`);
    link.replaceWith(el('span', {class: 'source', title: `${pathname.slice(1)} in Parley’s source`}, [...link.childNodes]));
  }
}

/** @param {string} page */
async function render(page) {
  const source = PAGE.test(page) && new URL(page, DOCS);
  const response = source && (await fetch(source));
  if (!source || !response || !response.ok) {
    throw new Error(!response || response.status === 404 ? `The manual has no page “${page}”.` : `The node responded with status ${response.status}. Reload the page to try again.`);
  }
  // A template requests no picture before its address is corrected.
  const template = document.createElement('template');
  template.innerHTML = marked.parse(await response.text());
  const {content} = template;
  nameHeadings(content);
  content.querySelectorAll('a').forEach(link => redirect(link, source));
  content.querySelectorAll('img').forEach(picture => (picture.src = new URL(picture.getAttribute('src') ?? '', source).href));
  // A keyboard can scroll only what takes the focus.
  content.querySelectorAll('pre, table').forEach(wide => wide.setAttribute('tabindex', '0'));
  return content;
}

const main = /** @type {HTMLElement} */ (document.querySelector('main'));
try {
  main.replaceChildren(await render(new URLSearchParams(location.search).get('page') ?? 'README.md'));
  document.title = `${main.querySelector('h1')?.textContent ?? 'Manual'} · Parley`;
  // A picture that arrives later would push the section out of sight.
  await Promise.allSettled([...main.querySelectorAll('img')].map(picture => picture.decode()));
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
} catch (failure) {
  main.replaceChildren(notice('bad', failure instanceof Error ? failure.message : String(failure), ' ', el('a', {href: manualAddress('README.md')}, 'See the contents')));
}
