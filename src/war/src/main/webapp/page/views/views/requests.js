/** The requests that the staff's and the customer's page share. */

import {Refusal, call, exact, path} from '../../client.js';
import {save} from '../../payload.js';
import {count, number as grouped} from '../../text.js';

/** @import {Statement} from './marks.js' */
/** @import {Omissions} from './account.js' */
/** @typedef {'entries' | 'totalsOnly' | undefined} FileContent by default, a file has the totals and the definition */
/** @typedef {Omissions & {isEarly: boolean, isExpired: boolean, warnings?: string[]}} Remarks what a response says about its results */

const PROGRESS_MILLIS = 1000;
const PAGE_SIZE = 10_000;
const DOWNLOAD_TIMEOUT = 3_600_000;

/**
 * Reads results. If the view is still behind the log, it reads the partial results that the view has so far.
 * Totals may always be partial, so the caller must show the remarks.
 * @type {(where: string, isReady: boolean, signal: AbortSignal) => Promise<{page: any, remarks: Remarks}>}
 */
export const readSoFar = (where, isReady, signal) => read(where, !isReady || where.includes('/totals?'), signal).catch(failure => (isBehind(failure) ? read(where, true, signal) : Promise.reject(failure)));

/** @type {(where: string, partial: boolean, signal: AbortSignal) => Promise<{page: any, remarks: Remarks}>} */
export async function read(where, partial, signal) {
  const page = exact(await (await call('GET', `${where}${partial ? '&partial=true' : ''}`, {signal})).text());
  const {omitted, includesErased, warnings} = page;
  // Only totals and unbilled lines say why they are partial.
  const isEarly = page.partial === true && (!omitted || omitted.behind === true);
  return {page, remarks: {omitted, includesErased, warnings, isEarly, isExpired: omitted?.expired === true}};
}

/** @param {unknown} failure */
export const isBehind = failure => failure instanceof Refusal && failure.problem.type === 'urn:parley:problem:behind';

/**
 * The verifiable file of one key.
 * @type {(statement: Statement, key: string, content: FileContent, progress: (text: string) => unknown, signal?: AbortSignal) => Promise<Blob>}
 */
export async function readFile({view, period, number}, key, content, progress, signal) {
  const parameters = new URLSearchParams({key, ...(content && {[content]: 'true'})});
  const response = await call('GET', `${path('views', view, 'periods', period, 'statements', number, 'receipt')}?${parameters}`, {signal, timeout: DOWNLOAD_TIMEOUT});
  // The status is sent before the entries, and a proxy may hide a later failure.
  const file = await new Response(response.body?.pipeThrough(counting(progress)), {headers: response.headers}).blob().catch(() => undefined);
  if (!file || !(content === 'entries' ? /\]\s*\}\s*$/ : /\}\s*\}\s*$/).test(await file.slice(-32).text())) {
    throw new Error('The download broke off, so no file was saved. Try again.');
  }
  return file;
}

/**
 * Counts the receipts of entries, each of which has a line. The file begins with their number.
 * @param {(text: string) => unknown} progress
 */
function counting(progress) {
  const decoder = new TextDecoder();
  let [rest, done, all, shown] = ['', 0, 0, 0];
  return new TransformStream({
    transform(chunk, next) {
      const lines = (rest + decoder.decode(chunk, {stream: true})).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        all += Number(/^ {2}"(?:entries|credited)": (\d+)/.exec(line)?.[1] ?? 0);
        done += line.startsWith('    "c2sp') ? 1 : 0;
      }
      if (done > 0 && Date.now() - shown > PROGRESS_MILLIS) {
        shown = Date.now();
        progress(`${grouped(done)} of ${count(all, 'entry', 'entries')}`);
      }
      next.enqueue(chunk);
    },
  });
}

/** @type {(statement: Statement, file: Blob, compressed: boolean) => Promise<string>} gives a message for the user */
export async function saveFile({view, period, number}, file, compressed) {
  const name = `${view}-${period}-${number}.statement.json${compressed ? '.gz' : ''}`;
  save(compressed ? await new Response(file.stream().pipeThrough(new CompressionStream('gzip'))).blob() : file, name);
  return `Downloaded ${name}.`;
}

/**
 * A statement with all its lines.
 * @template {{id: string, items: unknown[], erased: number, next?: string}} T
 * @param {(limit: number, after?: string) => Promise<T>} readPage
 * @param {(lines: number) => void} [progress]
 */
export async function readAllLines(readPage, progress) {
  const all = await readPage(PAGE_SIZE);
  while (all.next) {
    progress?.(all.items.length);
    // The node refuses the cursor of a statement that a rival has replaced. The next poll then starts again.
    const page = await readPage(PAGE_SIZE, all.next).catch(async failure => {
      throw (await readPage(1)).id === all.id ? failure : new Error('Another statement has superseded this one while it was loading. The page loads that one next.');
    });
    Object.assign(all, {items: all.items.concat(page.items), erased: all.erased + page.erased, next: page.next});
  }
  return all;
}
