/** Loads a file: tries it, asks about what is ambiguous, stores it, and proposes a view. */

import {Refusal, get, path} from '../client.js';
import {el} from '../dom.js';
import {requireStreamName} from '../entry.js';
import {matches} from '../patterns.js';
import {capitalised, count, number, size} from '../text.js';
import {button, field, heading, hint, input, keyed, notice, toolbar} from '../ui.js';
import {messageOf} from '../view.js';
import {addressOf} from '../views/views/query.js';
import {onFile} from './drop.js';
import {historyPanel} from './history.js';
import {countsOf, preview} from './preview.js';
import {optionsPanel, questions} from './questions.js';
import {sendFile, uploadOf} from './upload.js';

/** @import {View} from '../view.js' */
/** @import {Load} from './history.js' */
/** @import {Options, Report, Upload} from './upload.js' */

/**
 * Without dates and numbers, tomorrow's file has the name of today's.
 * @param {string} fileName
 */
const streamFor = fileName => fileName.replace(/(\.\w+)+$/, '').normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().match(/[a-z]+/g)?.join('-').slice(0, 60) ?? 'files';

/**
 * @param {View} view
 * @param {string} stream empty if the file's name should propose one
 */
export function loadScreen(view, stream) {
  let isNamed = stream !== '';
  /** @type {Upload | undefined} */
  let upload;
  /** @type {Options} */
  let options = {};
  let isRemembered = false;
  let adding = '';
  /** @type {Load[]} */
  let loads = [];
  /** @type {Report | undefined} the latest dry run, which stays in sight during the next one */
  let tried;
  /** @type {{report: Report, views: string[]} | undefined} */
  let loaded;
  /** @type {{verb: 'Checking' | 'Loading', rows?: number} | undefined} */
  let busy;
  let failure = '';
  let running = new AbortController();
  /** @type {string[]} */
  let streams = [];

  /**
   * Runs a step in place of the one before.
   * @type {(verb: 'Checking' | 'Loading', step: (signal: AbortSignal) => Promise<unknown>) => Promise<void>}
   */
  async function run(verb, step) {
    running.abort();
    running = new AbortController();
    const signal = AbortSignal.any([running.signal, view.signal]);
    [busy, failure, loaded, adding] = [{verb}, '', undefined, ''];
    draw();
    const outcome = await step(signal).then(() => '', messageOf);
    if (!signal.aborted) {
      [busy, failure] = [undefined, outcome];
      tried = outcome ? undefined : tried;
      draw();
    }
  }

  /** @param {number} rows */
  function onProgress(rows) {
    busy &&= {...busy, rows};
    draw();
  }

  /**
   * @param {AbortSignal} signal
   * @returns {Promise<Options>} the options that the stream remembers
   */
  async function readLoads(signal) {
    // Without the right to see the loads, the dry run says which right is missing.
    const known = await get(path('streams', requireStreamName(stream), 'loads'), {signal}).catch(refusal =>
      refusal instanceof Refusal && refusal.status === 403 ? {items: [], options: {}} : Promise.reject(refusal),
    );
    loads = known.items;
    return known.options;
  }

  /** @param {AbortSignal} signal */
  async function dryRun(signal) {
    tried = upload && (await sendFile(stream, upload, {options, dryRun: true, signal, onProgress}));
  }

  /** @param {AbortSignal} signal */
  async function openStream(signal) {
    const remembered = await readLoads(signal);
    isRemembered = Object.keys(remembered).length > 0;
    // The answers about this file still hold for a stream that remembers none.
    options = isRemembered ? remembered : options;
    await dryRun(signal);
  }

  /** @param {File} [file] */
  function choose(file) {
    if (busy?.verb === 'Loading') {
      view.toast('warning', 'Wait until this file is loaded.');
    } else if (file) {
      [upload, tried, options, loads] = [undefined, undefined, {}, []];
      stream = isNamed ? stream : streamFor(file.name);
      run('Checking', async signal => {
        const chosen = await uploadOf(file);
        signal.throwIfAborted();
        upload = chosen;
        await openStream(signal);
      });
    }
  }

  /** @param {Options} chosen */
  function change(chosen) {
    [options, isRemembered] = [chosen, false];
    run('Checking', dryRun);
  }

  /** @param {Upload} file */
  const load = file =>
    run('Loading', async signal => {
      try {
        // The node finishes a load even if this screen is left, so the request is not aborted.
        const report = await sendFile(stream, file, {options, dryRun: false, onProgress});
        const {items} = await get('views', {signal}).catch(() => ({items: []}));
        const reading = items.filter((/** @type {{definition: {streams?: string[]}}} */ one) => one.definition.streams?.some(pattern => matches(pattern, stream)));
        loaded = {report, views: reading.map((/** @type {{name: string}} */ one) => one.name)};
      } catch (cause) {
        throw new Error(`${messageOf(cause).replace(/\.?$/, '.')} If you load the file again, only what is missing is stored.`, {cause});
      } finally {
        await readLoads(signal).catch(() => {});
      }
    });

  function source() {
    /** @param {{target: HTMLInputElement}} event */
    function picked({target}) {
      choose(target.files?.[0]);
      // Otherwise the same file could not be chosen again after it was edited.
      target.value = '';
    }
    /** @param {{target: HTMLInputElement}} event */
    function named({target}) {
      [stream, isNamed, loads] = [target.value.trim(), true, []];
      run('Checking', openStream);
    }
    const pick = () => /** @type {HTMLElement | null} */ (document.querySelector('.drop-zone input'))?.click();
    const disabled = busy?.verb === 'Loading';
    const title = upload ? `${upload.name} · ${size(upload.size)}` : 'Drop a file anywhere on this page';
    return el(
      'div',
      {class: 'panel form load-source', 'data-key': '/source'},
      el(
        'div',
        {class: 'drop-zone'},
        el('strong', {}, title),
        hint('CSV, xlsx or JSON, with up to a million rows. Nothing is stored until you press Load.'),
        button(upload ? 'Choose another file' : 'Choose a file', pick, {disabled, class: !upload && 'primary'}),
        el('input', {type: 'file', hidden: true, onchange: picked}),
      ),
      keyed(`/stream ${isNamed || stream}`, field('Stream', input('stream', {value: stream, list: 'load-streams', disabled, autocapitalize: 'off', spellcheck: 'false', onchange: named}), 'A new name creates a stream.')),
      el('datalist', {id: 'load-streams', 'data-key': '/streams'}, streams.map(value => el('option', {value}))),
    );
  }

  /** What the file would do to the stream, and the button that does it. */
  function verdict() {
    if (busy) {
      const total = busy.verb === 'Loading' && tried?.rows;
      const rows = busy.rows === undefined ? '' : ` ${number(busy.rows)}${total ? ` of ${number(total)}` : ''} rows`;
      return el('div', {class: 'gauge'}, `${busy.verb}…${rows}`, el('progress', {'aria-label': busy.verb, ...(total && {max: total, value: busy.rows ?? 0})}));
    }
    if (!tried || !upload) {
      return button('Check again', () => run('Checking', dryRun));
    }
    const file = upload;
    const open = tried.problems.length;
    const isIdle = tried.compared && tried.new + tried.changed === 0 && !tried.superseded;
    const voids = tried.superseded ? ` This voids ${count(tried.superseded, 'entry', 'entries')} of the earlier load.` : '';
    const advice = open > 0 ? `${count(open, 'problem needs', 'problems need')} an answer first.` : isIdle ? `There is nothing to add to ${stream}.` : `Ready to load into ${stream}.${voids}`;
    return [el('div', {}, el('strong', {}, open > 0 && tried.rows === 0 ? 'No row can be read yet' : countsOf(tried)), hint(advice)), button('Load', () => load(file), {class: 'primary', disabled: open > 0 || isIdle})];
  }

  /** @param {NonNullable<typeof loaded>} result */
  function outcome({report, views}) {
    const columns = tried?.columns ?? [];
    const propose = () => (location.hash = addressOf({show: 'proposal', stream}));
    const next = toolbar(
      view.user.may('parley-admin') && columns.length > 0 && button('Propose a view', propose, {class: views.length === 0 && 'primary'}),
      views.map(name => el('a', {href: addressOf({view: name})}, `Open the view ${name}`)),
      el('a', {href: `#streams?${new URLSearchParams({stream})}`}, 'See the entries'),
    );
    const left = report.problems.map(problem => el('p', {}, capitalised(problem.message)));
    return keyed('/loaded', notice(left.length > 0 ? 'warning' : 'good', el('div', {class: 'load-note'}, el('strong', {}, `Loaded into ${stream}`), el('p', {}, countsOf(report), report.superseded ? `. Voided ${count(report.superseded, 'entry', 'entries')} of the earlier load.` : ''), left, next)));
  }

  /** @param {string} name */
  function add(name) {
    adding = name;
    draw();
  }

  /** @param {Options} ids */
  function idProposal(ids) {
    const again = loads.length > 0 ? ' Load the earlier files again with the same ID first.' : '';
    const text = `If your exports may overlap, identify each row by ${ids.idField}. It then counts once, even if a later export changes it.${again}`;
    return keyed('/ids', notice(options.rowIds ? 'warning' : 'info', el('div', {class: 'load-note'}, el('p', {}, text), toolbar(button(`Use ${ids.idField} as the ID`, () => change({...options, idField: ids.idField, rowIds: ids.rowIds}))))));
  }

  function draw() {
    const isAsking = upload && !loaded && busy?.verb !== 'Loading';
    const columns = tried?.columns.map(column => column.name) ?? [];
    view.show(
      heading('Load a file', 'Each row becomes an entry of a stream', el('a', {href: '#streams'}, 'All streams')),
      source(),
      failure && keyed('/failure', notice('bad', capitalised(failure))),
      loaded ? outcome(loaded) : (upload || busy) && el('div', {class: 'panel load-verdict', role: 'status', 'data-key': '/verdict'}, verdict()),
      isAsking &&
        el(
          'div',
          {class: 'stack', 'data-key': '/dry-run'},
          tried && questions(tried, options, change, view.user.may('parley-corrector')),
          tried?.proposedIds && idProposal(tried.proposedIds),
          optionsPanel({options, columns, adding, isRemembered}, change, add),
          tried && preview(tried, options, change),
        ),
      historyPanel(view, stream, loads, () => run('Checking', signal => readLoads(signal).then(() => dryRun(signal))), isAsking ? supersede => change({...options, supersede}) : undefined),
    );
  }

  if (isNamed) {
    run('Checking', readLoads);
  }
  onFile(view, choose);
  draw();
  get('streams?limit=1000', {signal: view.signal}).then(
    ({items}) => {
      streams = items.map((/** @type {{name: string}} */ one) => one.name).filter((/** @type {string} */ name) => view.user.mayAppend?.(name));
      draw();
    },
    // The names are only suggestions.
    () => {},
  );
}
