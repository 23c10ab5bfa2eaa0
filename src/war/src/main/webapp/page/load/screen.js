/** Loads a file: tries it, asks about what is ambiguous, stores it, and proposes a view. */

import {get} from '../client.js';
import {el} from '../dom.js';
import {requireStreamName} from '../entry.js';
import {matches} from '../patterns.js';
import {count, number, size} from '../text.js';
import {button, field, heading, hint, input, keyed, notice, toolbar} from '../ui.js';
import {messageOf} from '../view.js';
import {addressOf} from '../views/views/query.js';
import {loadsOf, proposedColumns, rememberNone, replacing} from './columns.js';
import {onFile} from './drop.js';
import {historyPanel} from './history.js';
import {optionsPanel, patched} from './options.js';
import {countsOf, planPanel} from './plan.js';
import {preview} from './preview.js';
import {notes} from './questions.js';
import {streamFor} from './stream-name.js';
import {totalsOf} from './totals.js';
import {sendFile, uploadOf} from './upload.js';
import {wording} from './wording.js';

/** @import {View} from '../view.js' */
/** @import {Load} from './history.js' */
/** @import {Options, Report, Upload} from './upload.js' */
/** @import {Wording} from './wording.js' */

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
  /** @type {Options} the columns that the stream remembers */
  let remembered = {};
  let isRemembered = false;
  let mayPropose = true;
  /** @type {string[]} the options that the page has chosen for the user */
  let proposed = [];
  /** @type {string[] | undefined} the streams whose files have this file's columns; undefined until there is one */
  let alike;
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
   * Runs a step, and cancels the previous one if that is still running.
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
    const known = await loadsOf(requireStreamName(stream), signal);
    [loads, remembered] = [known.items, known.columns];
    return Object.fromEntries(Object.entries({...known.options, ...replacing(remembered)}).filter(([, value]) => value));
  }

  /**
   * Tries the file. It then moves it to the stream that has its columns, or answers the stream's open questions, and tries again.
   * @type {(signal: AbortSignal) => Promise<void>}
   */
  async function dryRun(signal) {
    const report = upload && (await sendFile(stream, upload, {options, dryRun: true, alike: !isNamed && !alike, signal, onProgress}));
    if (report?.alike?.length) {
      alike = report.alike.includes(stream) ? [stream] : report.alike;
      if (alike.length === 1 && alike[0] !== stream) {
        [stream] = alike;
        return openStream(signal);
      }
    }
    // A problem without a code is a fault in the file, whose columns may not be known yet.
    if (mayPropose && report?.problems.every(one => one.code)) {
      const answers = proposedColumns(report, options, remembered);
      [mayPropose, proposed] = [false, Object.keys(answers)];
      if (proposed.length > 0) {
        options = patched(options, answers);
        return dryRun(signal);
      }
    }
    tried = report;
  }

  /** @param {AbortSignal} signal */
  async function openStream(signal) {
    const earlier = Object.keys(remembered).filter(name => name !== 'leaveOut');
    const known = await readLoads(signal);
    [isRemembered, mayPropose] = [Object.keys(known).length > 0, true];
    // If the stream remembers no options, keep the user's choices of how to read the file. Columns and answers about earlier rows
    // were for another stream or file, so they are always cleared.
    const stale = [...earlier, ...proposed, 'overlap', 'missing', 'replace', 'removedRows', 'unmatchedRows', 'supersede', 'reload', 'force'];
    options = isRemembered ? known : patched(options, Object.fromEntries(stale.map(name => [name, false])));
    await dryRun(signal);
  }

  /** @param {string} name */
  function nameStream(name) {
    [stream, isNamed, loads, alike] = [name, true, [], undefined];
    run('Checking', openStream);
  }

  /** @param {File} [file] */
  function choose(file) {
    if (busy?.verb === 'Loading') {
      view.toast('warning', 'Wait until this file is loaded.');
    } else if (file) {
      [upload, tried, options, loads, alike] = [undefined, undefined, {}, [], undefined];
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
        await rememberNone(stream, options, remembered, report);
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
    const named = (/** @type {{target: HTMLInputElement}} */ event) => nameStream(event.target.value.trim());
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
      keyed(`/stream ${stream}`, field('Stream', input('stream', {value: stream, list: 'load-streams', disabled, autocapitalize: 'off', spellcheck: 'false', onchange: named}), `${alike?.length === 1 ? 'Its files have the columns of this one. ' : ''}A new name creates a stream.`)),
      el('datalist', {id: 'load-streams', 'data-key': '/streams'}, streams.map(value => el('option', {value}))),
    );
  }

  /**
   * What the file would do to the stream, and the button that does it.
   * @param {Wording} words
   */
  function plan(words) {
    const file = upload;
    if (alike && alike.length > 1 && !busy) {
      const answers = [...alike.map(name => button(name, () => nameStream(name))), button(`${streams.includes(stream) ? 'The' : 'A new'} stream ${stream}`, () => nameStream(stream))];
      return keyed('/alike', notice('info', el('div', {class: 'load-note'}, el('strong', {}, 'Several streams have the columns of this file. Which is it for?'), toolbar(answers))));
    }
    if (tried && file && !busy) {
      const said = notes(tried, {options, change, words, mayCorrect: view.user.may('parley-corrector')});
      return planPanel(tried, stream, said, () => load(file));
    }
    const total = busy?.verb === 'Loading' && tried?.rows;
    const rows = busy?.rows === undefined ? '' : ` ${number(busy.rows)}${total ? ` of ${number(total)}` : ''} rows`;
    const gauge = busy && el('div', {class: 'gauge'}, `${busy.verb}…${rows}`, el('progress', {'aria-label': busy.verb, ...(total && {max: total, value: busy.rows ?? 0})}));
    return el('div', {class: 'panel', 'data-key': '/plan'}, el('div', {class: 'load-verdict', role: 'status', 'data-key': '/verdict'}, gauge ?? button('Check again', () => run('Checking', dryRun))));
  }

  /** @type {(result: NonNullable<typeof loaded>, words: Wording) => HTMLElement} */
  function outcome({report, views}, words) {
    const columns = tried?.columns ?? [];
    const propose = () => (location.hash = addressOf({show: 'proposal', stream}));
    const next = toolbar(
      view.user.may('parley-admin') && columns.length > 0 && button('Propose a view', propose, {class: views.length === 0 && 'primary'}),
      views.map(name => el('a', {href: addressOf({view: name})}, `Open the view ${name}`)),
      el('a', {href: `#streams?${new URLSearchParams({stream})}`}, 'See the entries'),
    );
    const unseen = report.warnings.filter(one => !tried?.warnings.some(seen => seen.message === one.message));
    const left = [...report.problems, ...unseen].map(one => el('p', {}, words.of({...one, choices: []})));
    const voided = report.superseded ? `. Voided ${count(report.superseded, 'entry', 'entries')} of earlier loads.` : '';
    const content = [el('strong', {}, `Loaded into ${stream}`), el('p', {}, countsOf(report), voided), totalsOf(report.totals), left, next];
    return keyed('/loaded', notice(left.length > 0 ? 'warning' : 'good', el('div', {class: 'load-note'}, content)));
  }

  /** @param {string} name */
  function add(name) {
    adding = name;
    draw();
  }

  function draw() {
    const isAsking = upload && !loaded && busy?.verb !== 'Loading';
    const columns = tried?.columns.map(column => column.name) ?? [];
    const words = wording(stream, loads);
    view.show(
      heading('Load a file', 'Each row becomes an entry of a stream', el('a', {href: '#streams'}, 'All streams')),
      source(),
      failure && keyed('/failure', notice('bad', words.of({message: failure}))),
      loaded ? outcome(loaded, words) : (upload || busy) && plan(words),
      isAsking &&
        el(
          'div',
          {class: 'stack', 'data-key': '/dry-run'},
          optionsPanel({options, columns, adding, isRemembered, fileOf: words.fileOf}, change, add),
          tried && preview(tried, options, remembered, change),
        ),
      historyPanel(view, stream, loads, () => run('Checking', signal => readLoads(signal).then(() => dryRun(signal))), isAsking ? supersede => change(patched(options, {supersede, missing: false})) : undefined),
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
