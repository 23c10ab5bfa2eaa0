/** Draws a chart with uPlot: lines over time for a node's metrics, or bars for a view's totals. */

// @ts-expect-error The build copies uPlot here.
import uPlot from './uplot/uPlot.esm.js';
import {asBars} from './bars.js';
import {el, show} from './dom.js';

const TICK_SECONDS = [5, 15, 30, 60, 120, 300, 600, 900, 1800, 3600];

/** @typedef {{label: string, values: (number | null)[], texts?: (string | null)[]}} Series `texts` are the exact values, for the legend */

/** @type {(at: number, seconds: boolean) => string} */
const clock = (at, seconds) => new Date(at * 1000).toTimeString().slice(0, seconds ? 8 : 5);

/** A time series panel. Its legend shows the latest values, or those under the pointer. */
export class Chart {
  #canvas = el('div', {class: 'plot'});
  #legend = el('ul', {class: 'legend'});
  #format;
  #bars;
  #stacked;

  /** @type {number[]} */
  #times = [];

  /** @type {Series[]} */
  #series = [];

  /** @type {uPlot | undefined} */
  #plot;

  /**
   * @param {{title: string, description: string, format: (value: number) => string, bars?: (position: number) => string, stacked?: boolean}} about
   *     `bars` draws bars at positions in place of lines over time, and names each position; `stacked` puts the bars of a position on top of each other
   * @param {AbortSignal} signal destroys the chart when it is aborted
   */
  constructor({title, description, format, bars, stacked = false}, signal) {
    this.#format = format;
    this.#bars = bars;
    this.#stacked = stacked;
    const caption = el('figcaption', {}, el('h3', {}, title), el('p', {class: 'hint'}, description));
    this.element = el('figure', {class: 'panel'}, caption, this.#canvas, this.#legend);
    const size = new ResizeObserver(() => this.#plot?.setSize({width: this.#canvas.clientWidth, height: this.#canvas.clientHeight}));
    size.observe(this.#canvas);
    const recolour = () => {
      this.#destroy();
      this.draw(this.#times, this.#series);
    };
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', recolour, {signal});
    signal.addEventListener('abort', () => {
      size.disconnect();
      this.#destroy();
    });
  }

  #destroy() {
    this.#plot?.destroy();
    this.#plot = undefined;
  }

  /**
   * @param {number[]} times in seconds since the epoch, or the positions of bars
   * @param {Series[]} series at most four
   */
  draw(times, series) {
    if (!this.element.isConnected) {
      return;
    }
    if (series.length !== this.#series.length) {
      this.#destroy();
    }
    this.#times = times;
    this.#series = series;
    const data = [times, ...series.map(one => one.values)];
    if (this.#plot) {
      this.#plot.setData(data);
    } else {
      this.#plot = new uPlot(this.#bars ? asBars(this.#options(), this.#bars, this.#stacked) : this.#options(), data, this.#canvas);
    }
    this.#canvas.classList.toggle('no-data', series.every(one => one.values.every(value => value === null)));
    this.#drawLegend();
  }

  #drawLegend() {
    const index = this.#plot?.cursor.idx ?? null;
    show(
      this.#legend,
      this.#series.map(({label, values, texts}) => {
        if (texts) {
          return el('li', {}, label, ' ', index !== null && el('strong', {}, texts[index] ?? '–'));
        }
        const value = index === null ? values.filter(one => one !== null).at(-1) : values[index];
        return el('li', {}, label, ' ', el('strong', {}, typeof value === 'number' ? this.#format(value) : '–'));
      }),
      index !== null && el('li', {class: 'at'}, this.#bars?.(this.#times[index]) ?? clock(this.#times[index], true)),
    );
  }

  #options() {
    const style = getComputedStyle(document.body);
    const colour = (/** @type {string} */ name) => style.getPropertyValue(name).trim();
    const axis = {stroke: colour('--muted'), font: `11px ${style.fontFamily}`, grid: {stroke: colour('--line'), width: 1}, ticks: {show: false}};
    /** @type {(plot: unknown, ticks: number[]) => string[]} */
    const times = (plot, ticks) => ticks.map(at => clock(at, ticks[1] - ticks[0] < 60));
    /** @type {(plot: unknown, ticks: number[]) => string[]} */
    const values = (plot, ticks) => ticks.map(this.#format);
    /** @type {(plot: unknown, low: number, high: number) => number[]} */
    const range = (plot, low, high) => [0, Math.max(high * 1.1, 1)];
    /** @type {(plot: unknown, first: number, last: number) => number[]} uPlot would spread a single sample over years */
    const period = (plot, first, last) => {
      const end = this.#times.at(-1) ?? last;
      return [Math.min(first, end - 60), end];
    };
    return {
      width: this.#canvas.clientWidth,
      height: this.#canvas.clientHeight,
      padding: [10, 16, 0, 0],
      legend: {show: false},
      cursor: {y: false, drag: {x: false, y: false}},
      hooks: {setCursor: [() => this.#drawLegend()]},
      scales: {x: {range: period}, y: {range}},
      axes: [
        {...axis, size: 24, space: 54, incrs: TICK_SECONDS, grid: {show: false}, values: times},
        {...axis, size: 70, space: 24, values},
      ],
      series: [
        {},
        ...this.#series.map((one, i) => {
          const stroke = colour(`--series-${i + 1}`);
          return {stroke, fill: i === 0 ? `${stroke}1a` : undefined, width: 1.5, spanGaps: true, points: {show: false}};
        }),
      ],
    };
  }
}
