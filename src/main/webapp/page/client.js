/** Calls of this node's API, as the user who has logged in. */

const BASE = new URL('../api/v1/', import.meta.url);
const KEY = 'parley.authorization';
const TIMEOUT = 30_000;

/** An answer that is an error; the message is the API's own sentence. */
export class Refusal extends Error {
  /** @param {Record<string, any>} [problem] the response's body */
  constructor(status, text, problem = {}) {
    super(text);
    this.status = status;
    this.problem = problem;
  }
}

/** The node did not answer. */
export class Silence extends Error {}

let left = () => {};
let warned = () => {};

/** @type {string | undefined} */
let bearer;

const authorization = () => bearer ?? sessionStorage.getItem(KEY);

/**
 * Makes all calls with this token, and keeps it in memory only. A login in the same tab is neither used nor ended.
 * @param {string} token
 */
export function useToken(token) {
  bearer = `Bearer ${token}`;
}

/** Called when the API knows the user no more. */
export function whenLoggedOut(listener) {
  left = listener;
}

/** Called with the message of a warning in a response's header. */
export function whenWarned(listener) {
  warned = listener;
}

/** Kept until the tab is closed; a name that is empty stands for a token in place of a password. */
export function logIn(name, secret) {
  const bytes = new TextEncoder().encode(`${name}:${secret}`);
  const basic = () => `Basic ${btoa(String.fromCharCode(...bytes))}`;
  sessionStorage.setItem(KEY, name ? basic() : `Bearer ${secret}`);
}

/** Keeps the session after the user has changed their own password. A token is unaffected. */
export function renewPassword(name, password) {
  if (sessionStorage.getItem(KEY)?.startsWith('Basic ')) {
    logIn(name, password);
  }
}

/** The name typed at login; empty with a token. */
export function loginName() {
  const [scheme, credentials] = (sessionStorage.getItem(KEY) ?? '').split(' ');
  return scheme === 'Basic' ? atob(credentials).split(':')[0] : '';
}

/** The token given at login; empty with a password. */
export function loginToken() {
  return /^Bearer (.*)/.exec(authorization() ?? '')?.[1] ?? '';
}

export function logOut() {
  if (!bearer) {
    sessionStorage.removeItem(KEY);
  }
}

export function isLoggedIn() {
  return authorization() !== null;
}

/**
 * A name as one segment of a path. A name that a browser or server would resolve or refuse is escaped, as in `PathNames`.
 * @param {string | number} part
 */
function segment(part) {
  const name = String(part);
  const unsafe = /(^|\/)\.\.?(\/|$)|\\/.test(name) || name.startsWith('\x1b');
  return encodeURIComponent(unsafe ? `\x1b${name.replace(/[%/\\]/g, encodeURIComponent)}` : name);
}

/** The address of a path whose parts are names. */
export function path(...parts) {
  return parts.map(segment).join('/');
}

/**
 * The response to a call; fails with a Refusal or with Silence.
 * @param {string} method
 * @param {string} where
 * @param {{body?: string | Blob, headers?: Record<string, string>, signal?: AbortSignal, timeout?: number}} [options]
 */
export async function call(method, where, {body, headers = {}, signal, timeout = TIMEOUT} = {}) {
  const late = AbortSignal.timeout(timeout);
  const sent = authorization();
  let answer;
  try {
    answer = await fetch(new URL(where, BASE), {
      method,
      body,
      headers: {...(sent && {Authorization: sent}), ...headers},
      // The browser's own dialogue never appears: the header above says who calls.
      credentials: 'omit',
      cache: 'no-store',
      signal: signal ? AbortSignal.any([signal, late]) : late,
    });
  } catch (failure) {
    if (signal?.aborted) {
      throw failure;
    }
    throw new Silence(late.aborted ? 'The request timed out.' : 'The node is unreachable.');
  }
  const warning = answer.headers.get('Parley-Warning');
  if (warning) {
    warned(warning.replace(/^[a-z-]+: /, ''));
  }
  if (answer.ok) {
    return answer;
  }
  const problem = await answer.json().catch(() => ({}));
  // A late response to an earlier login must not end the present one.
  if (answer.status === 401 && sent && sent === authorization()) {
    logOut();
    left(problem.detail);
  }
  // A server refuses a long URL before Parley sees it, and gives no reason.
  if (!problem.type && where.length > 6000 && [400, 414, 431].includes(answer.status)) {
    throw new Refusal(400, `The URL has ${answer.url.length} bytes, which is too long. With its headers, a request may have 16 KiB on Parley's WildFly, and 8 KiB on Payara and many proxies. Shorten the filter.`);
  }
  throw new Refusal(answer.status, problem.detail ?? problem.title ?? `The request failed with status ${answer.status}.`, problem);
}

/** What a GET answers, as JSON. */
export async function get(where, options) {
  return (await call('GET', where, options)).json();
}

/** Sends JSON; the answer as JSON, if there is one. */
export async function send(method, where, value, type = 'application/json') {
  const options = value === undefined ? {} : {body: JSON.stringify(value), headers: {'Content-Type': type}};
  const text = await (await call(method, where, {...options, timeout: 600_000})).text();
  return text ? JSON.parse(text) : undefined;
}

/** JSON with its numbers as they were written, where the browser can: it would round great ones. */
export function exact(text) {
  return JSON.parse(text, (key, value, context) =>
    typeof value === 'number' && JSON.rawJSON && context?.source !== undefined && String(value) !== context.source
      ? JSON.rawJSON(context.source)
      : value,
  );
}

/** The server writes something at least every 15 s. */
const QUIET = 40_000;

/** The data of server-sent events, for as long as the connection lasts. */
export async function* events(where, signal) {
  const answer = await call('GET', where, {signal, headers: {Accept: 'text/event-stream'}, timeout: 2 ** 31 - 1});
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  for (;;) {
    let timer;
    const late = new Promise((resolve, reject) => {
      timer = setTimeout(() => reject(new Silence('The event stream timed out.')), QUIET);
    });
    const {done, value} = await Promise.race([reader.read(), late]).finally(() => clearTimeout(timer));
    if (done) {
      return;
    }
    text += value;
    const blocks = text.split(/\r?\n\r?\n/);
    text = blocks.pop();
    for (const block of blocks) {
      const lines = block.split(/\r?\n/).filter(line => line.startsWith('data:'));
      if (lines.length > 0) {
        yield lines.map(line => line.slice(5).replace(/^ /, '')).join('\n');
      }
    }
  }
}
