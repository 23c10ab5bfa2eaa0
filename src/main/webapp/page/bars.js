/** Turns a chart's lines over time into bars at numbered positions. */

/** The share of a position's width that its bars take. */
const FILLED = 0.8;

/** Fewer positions are centred, so that a single bar does not fill the chart. */
const MIN_POSITIONS = 6;

const STEPS = [0, 1, 2, 3, 4, 5, 6, 7].flatMap(power => [1, 2, 3, 6].map(step => step * 10 ** power));

/** @typedef {{data: number[][], valToPos(value: number, scale: string, inCanvasPixels: boolean): number}} Plot */

/**
 * @param {{axes: object[], series: {stroke?: string}[]}} options of uPlot
 * @param {(position: number) => string} label
 */
export function asBars(options, label) {
  const [x, y] = options.axes;
  const [, ...series] = options.series;
  /** @type {(plot: Plot, ticks: number[]) => string[]} */
  const values = (plot, ticks) => ticks.map(at => (at < plot.data[0][0] || at > (plot.data[0].at(-1) ?? at) ? '' : shortened(label(at))));
  return {
    ...options,
    cursor: {y: false, drag: {x: false, y: false}, points: {show: false}},
    scales: {x: {time: false, range: positions}, y: {range: heights}},
    axes: [{...x, space: 110, incrs: STEPS, values}, y],
    series: [{}, ...series.map(({stroke}) => ({fill: stroke, width: 0, points: {show: false}, paths: bars}))],
  };
}

/** @param {string} text */
const shortened = text => (text.length > 18 ? `${text.slice(0, 17)}…` : text);

/** @param {Plot} plot */
function positions({data: [all]}) {
  const [first = 0, last = 0] = [all[0], all.at(-1)];
  const margin = Math.max(1, MIN_POSITIONS - (last - first)) / 2;
  return [first - margin, last + margin];
}

/** @type {(plot: Plot, low: number, high: number) => number[]} */
const heights = (plot, low, high) => (low || high ? [Math.min(0, low * 1.1), Math.max(0, high * 1.1)] : [0, 1]);

/**
 * The series stand side by side. uPlot's own bars would cover each other.
 * @type {(plot: Plot, series: number) => {fill: Path2D}}
 */
function bars(plot, series) {
  const fill = new Path2D();
  const width = FILLED / (plot.data.length - 1);
  const base = plot.valToPos(0, 'y', true);
  plot.data[series].forEach((value, i) => {
    if (value !== null) {
      const start = plot.data[0][i] - FILLED / 2 + (series - 1) * width;
      const [left, right] = [start, start + width].map(at => plot.valToPos(at, 'x', true));
      fill.rect(left, base, Math.max(1, right - left - 1), plot.valToPos(value, 'y', true) - base);
    }
  });
  return {fill};
}
