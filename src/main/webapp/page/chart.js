import uPlot from './uplot/uPlot.esm.js';
import {el} from './dom.js';

const HEIGHT = 150;
const COLOURS = ['--first', '--second', '--third', '--fourth'];

const labels = lines => lines.map(line => line.label).join();
const clock = (at, seconds) => new Date(at * 1000).toTimeString().slice(0, seconds ? 8 : 5);

/**
 * A chart over time that draws itself; its element is to be shown as it is.
 *
 * @param title what it is of
 * @param lines {label, key, dashed}: the names of figures in the node's history; or a function that
 *     finds them in a history, with {label, values}
 * @param format how a value is written
 * @param signal ends it
 */
export class Chart {
  element;
  #linesOf;
  #lines = [];
  #plot;
  #format;
  #data;

  constructor(title, lines, format, signal) {
    this.#linesOf = Array.isArray(lines) ? () => lines : lines;
    this.#format = format;
    this.element = el('figure', {}, el('figcaption', {}, title));
    const size = new ResizeObserver(() => this.#plot?.setSize({width: this.element.clientWidth, height: HEIGHT}));
    size.observe(this.element);
    const colours = () => {
      this.#end();
      this.draw(this.#data);
    };
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', colours, {signal});
    signal.addEventListener('abort', () => {
      size.disconnect();
      this.#end();
    });
  }

  #end() {
    this.#plot?.destroy();
    this.#plot = undefined;
  }

  /** Shows a history: one array for each figure, and that of the times. */
  draw(history) {
    this.#data = history;
    if (!this.element.isConnected || !history) {
      return;
    }
    const lines = this.#linesOf(history);
    if (labels(lines) !== labels(this.#lines)) {
      this.#end();
    }
    this.#lines = lines;
    const data = [history.time.map(time => new Date(time) / 1000), ...lines.map(line => line.values ?? history[line.key])];
    if (this.#plot) {
      this.#plot.setData(data);
    } else {
      this.#plot = new uPlot(this.#options(), data, this.element);
    }
  }

  #options() {
    const style = getComputedStyle(document.body);
    const colour = name => style.getPropertyValue(name);
    const axis = {stroke: colour('--quiet'), grid: {stroke: colour('--line'), width: 1}, ticks: {show: false}};
    return {
      width: this.element.clientWidth,
      height: HEIGHT,
      legend: {markers: {dash: (plot, i) => (plot.series[i].dash ? 'dashed' : 'solid')}},
      cursor: {drag: {x: false, y: false}},
      scales: {y: {range: (plot, low, high) => [0, Math.max(high * 1.1, 1)]}},
      axes: [
        {...axis, size: 28, space: 75, values: (plot, ticks) => ticks.map(at => clock(at, ticks[1] - ticks[0] < 60))},
        {...axis, size: 60, values: (plot, ticks) => ticks.map(this.#format)},
      ],
      series: [
        {value: (plot, at) => (at ? clock(at, true) : '')},
        ...this.#lines.map((line, i) => ({
          label: line.label,
          stroke: colour(COLOURS[line.colour ?? i]),
          width: 1.5,
          dash: line.dashed ? [4, 4] : undefined,
          spanGaps: true,
          points: {show: false},
          value: (plot, value) => (value === null || value === undefined ? '–' : this.#format(value)),
        })),
      ],
    };
  }
}
