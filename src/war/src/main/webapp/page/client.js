/** Calls of this node's API, as the user who has logged in. */

const BASE = new URL('../api/v1/', import.meta.url);
const KEY = 'parley.authorization';
const TIMEOUT = 30_000;

/** A browser cannot send other characters in a header, and a server takes no longer one. */
const SENDABLE = /^[ -~]{1,16000}$/;

/** How often a write is sent until a load balancer gives it to the right node. */
const BALANCER_TRIES = 30;

/** An answer that is an error; the message is the API's own sentence. */
export class Refusal extends Error {
  /** @param {Record<string, any>} [problem] the response's body */
  constructor(status, text, problem = {}) {
    super(text);
    this.status = status;
    this.problem = problem;
  }
}

/** The node did not answer, so a write may have been made. */
export class Silence extends Error {}

let left = () => {};
let warned = () => {};

/** @type {string | undefined} */
let bearer;

/** @type {string | undefined} the node that has last responded at the page's address */
let serving;

/** @type {Map<string, {body: unknown, headers: Record<string, string>}>} the writes whose outcome is unknown, with the headers that make a repetition count once */
const unsettled = new Map();

/** @type {WeakMap<AbortSignal, Map<string, Refusal>>} the forbidden reads of each tab. The audit log would record every repetition */
const forbidden = new WeakMap();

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
  sessionStorage.setItem(KEY, name ? basic() : `Bearer ${secret.trim()}`);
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

/** Makes the next write a new one, even if it equals one whose response was lost. */
export function forgetWrites() {
  unsettled.clear();
}

/** @typedef {{body?: string | Blob, headers?: Record<string, string>, signal?: AbortSignal, timeout?: number}} Options */

/** @param {string} where */
const isOwn = where => new URL(where, BASE).origin === BASE.origin;

/**
 * The response to a call; fails with a Refusal or with Silence.
 * @param {string} method
 * @param {string} where
 * @param {Options} [options]
 * @returns {Promise<Response>}
 */
export function call(method, where, options = {}) {
  if (method === 'GET') {
    return read(where, options);
  }
  const storesNothing = /^(reads$|sign-on\/)|[?&]dryRun=true/.test(where);
  return (storesNothing ? exchange : write)(method, where, options);
}

/** @type {(where: string, options: Options) => Promise<Response>} */
async function read(where, options) {
  const {signal} = options;
  const earlier = signal && forbidden.get(signal)?.get(where);
  if (earlier) {
    throw earlier;
  }
  try {
    return await exchange('GET', where, options);
  } catch (failure) {
    if (signal && failure instanceof Refusal && failure.status === 403) {
      forbidden.set(signal, (forbidden.get(signal) ?? new Map()).set(where, failure));
    }
    throw failure;
  }
}

/**
 * Sends a write under an idempotency key. If its response is lost, the same write gets the same key and goes to the same node.
 * @type {(method: string, where: string, options: Options) => Promise<Response>}
 */
async function write(method, where, options) {
  const {body} = options;
  const request = JSON.stringify([method, where, options.headers, body]);
  const earlier = unsettled.get(request);
  // Without HTTPS, a page has no randomUUID.
  const key = crypto.getRandomValues(new Uint32Array(4)).join('-');
  const headers = earlier && earlier.body === body ? earlier.headers : {'Idempotency-Key': key, ...(serving && isOwn(where) && {'Parley-Target': serving})};
  for (let tries = 1; ; tries++) {
    try {
      const answer = await exchange(method, where, {...options, headers: {...options.headers, ...headers}});
      if (answer.headers.get('Content-Type')?.startsWith('application/json')) {
        await answer.clone().arrayBuffer();
      }
      // This write may have undone an earlier one, whose repetition must then count.
      forgetWrites();
      return answer;
    } catch (failure) {
      const type = failure instanceof Refusal ? failure.problem.type : undefined;
      const isMisrouted = type === 'urn:parley:problem:wrong-node';
      if (isMisrouted && tries < BALANCER_TRIES) {
        continue;
      }
      // A node's own 503 has changed nothing, but a proxy's may have.
      const isRejected = failure instanceof Refusal && (failure.status < 500 || (type && failure.status !== 500));
      if (options.signal?.aborted || (isRejected && !isMisrouted)) {
        throw failure;
      }
      unsettled.set(request, {body, headers});
      if (isMisrouted) {
        throw new Silence(`This address no longer leads to ${headers['Parley-Target']}. Reload the page, and check whether the change was made.`);
      }
      const cause = failure instanceof Refusal || failure instanceof Silence ? failure.message.replace(/\.?$/, '.') : 'The response was cut off.';
      throw new Silence(`${cause} The change may have been made. If you repeat it here, it counts once.`);
    }
  }
}

/** @type {(method: string, where: string, options: Options) => Promise<Response>} */
async function exchange(method, where, {body, headers = {}, signal, timeout = TIMEOUT}) {
  const late = AbortSignal.timeout(timeout);
  const sent = authorization();
  if (sent && !SENDABLE.test(sent)) {
    const reason = 'This is not a token. Paste the token again, or enter a username with your password.';
    logOut();
    left(reason);
    throw new Refusal(401, reason);
  }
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
  if (isOwn(where)) {
    serving = answer.headers.get('Parley-Served-By')?.split('~')[0] ?? serving;
  }
  const warning = answer.headers.get('Parley-Warning');
  if (warning) {
    warned(warning.replace(/^[a-z-]+: /, ''));
  }
  if (answer.ok) {
    return answer;
  }
  const problem = await answer.json().catch(() => ({}));
  // A late response to an earlier login must not end the present one. Nor must another node, which may have another password.
  if (answer.status === 401 && sent && sent === authorization() && isOwn(where)) {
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
