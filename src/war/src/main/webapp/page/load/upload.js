/** Sends a file to the node, which reads it. */

import {Refusal, Silence, call, path} from '../client.js';
import {size} from '../text.js';

/** @typedef {Record<string, string | number | boolean | string[]>} Options the flags of `parley append`, in camel case */
/** @typedef {{column: string, before: string, after: string, unit?: string, unread?: number}} Total a column's sum in the whole stream */
/** @typedef {{label: string, options: Options, totals?: Total[]}} Choice */
/** @typedef {{line?: number, stored?: Record<string, unknown>, file?: Record<string, unknown>}} Rivals a row of a question, as the stream and the file have it */
/** @typedef {{message: string, code?: string, text?: string, count: number, column?: string, option?: string, choices: Choice[], rows?: Rivals[]}} Problem `text` is the message without flags */
/** @typedef {{name: string, kind: string, empty: number, example: string}} ColumnKind */
/** @typedef {{line: number, id?: string, key?: string, json?: string, text?: string}} Sample */
/** @typedef {Record<'rows' | 'new' | 'known' | 'changed' | 'repeated' | 'erased' | 'voided', number>} Counts */
/** @typedef {{missing?: number, missingRows?: {file: string, json: string}[], totals?: Total[]}} Plan */
/** @typedef {Counts & Plan & {format: string, compared: boolean, entries: Sample[], columns: ColumnKind[], problems: Problem[], warnings: Problem[], load?: string, superseded?: number, proposedIds?: Options, alike?: string[]}} Report */
/** @typedef {{name: string, size: number, body: Blob}} Upload */

/** These are the node's limits. A server may refuse a larger body without saying why. */
const MAX_SENT = 10 * 2 ** 20;
const MAX_READ = 100 * 2 ** 20;

/** Each answer to a question uploads the file again, so a file above this size is compressed first. */
const MAX_PLAIN = 2 ** 20;

const TIMEOUT = 3_600_000;

/** @type {(file: File) => Promise<Upload>} */
export async function uploadOf(file) {
  const start = new Uint8Array(await file.slice(0, 2).arrayBuffer()).join();
  // These are the first two bytes of gzip and of zip, which xlsx is.
  const isPacked = start === '31,139' || start === '80,75';
  const shrinks = !isPacked && file.size > MAX_PLAIN && file.size <= MAX_READ;
  const body = shrinks ? await new Response(file.stream().pipeThrough(new CompressionStream('gzip'))).blob() : file;
  if (body.size > MAX_SENT) {
    throw new Error(`${file.name} has ${size(file.size)}. The page takes up to 100 MiB, and 10 MiB when compressed. Split the file, or load it with parley append.`);
  }
  // A copy keeps the load to the bytes that the dry run has seen.
  return {name: file.name, size: file.size, body: new Blob([await body.arrayBuffer()])};
}

/**
 * @param {string} stream
 * @param {Upload} upload
 * @param {{options: Options, dryRun: boolean, alike?: boolean, signal?: AbortSignal, onProgress(rows: number): void}} how
 * @returns {Promise<Report>}
 */
export async function sendFile(stream, {name, body}, {options, dryRun, alike, signal, onProgress}) {
  const query = new URLSearchParams({file: name, options: JSON.stringify(options), dryRun: String(dryRun), progress: 'true', ...(alike && {alike: 'true'})});
  const response = await call('POST', `${path('streams', stream, 'loads')}?${query}`, {body, signal, timeout: TIMEOUT, headers: {'Content-Type': 'application/octet-stream'}});
  const reader = /** @type {ReadableStream} */ (response.body).pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (;;) {
    const {value} = await reader.read().catch(() => ({value: undefined}));
    if (value === undefined) {
      throw new Silence('The connection broke before the node had finished. Check your connection, and try again.');
    }
    const lines = (rest + value).split('\n');
    rest = lines.pop() ?? '';
    for (const item of lines.map(line => JSON.parse(line))) {
      if (item.status) {
        throw new Refusal(item.status, item.detail, item);
      } else if (item.progress === undefined) {
        return item;
      }
      onProgress(item.progress);
    }
  }
}
