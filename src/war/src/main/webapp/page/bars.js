/** Turns a chart's lines over time into bars at numbered positions. */

/** The share of a position's width that its bars take. */
const FILLED = 0.8;

/** The axis spans at least this many positions, so that a single bar does not fill the chart. */
const MIN_POSITIONS = 6;

/** The approximate width of a digit on the axis, in pixels. */
const CHARACTER_WIDTH = 7;

/** The distances between labelled positions that the axis may choose from. */
const STEPS = [0, 1, 2, 3, 4, 5, 6, 7].flatMap(power => [1, 2, 3, 6].map(step => step * 10 ** power));

/** @typedef {{data: number[][], valToPos(value: number, scale: string, inCanvasPixels: boolean): number}} Plot */

/**
 * @param {{axes: object[], series: {stroke?: string}[]}} options of uPlot
 * @param {(position: number) => string} label
 * @param {boolean} stacked
 */
export function asBars(options, label, stacked) {
  const [x, y] = options.axes;
  const [, ...series] = options.series;
  /** @type {(plot: Plot, ticks: number[]) => string[]} */
  const values = (plot, ticks) => ticks.map(at => (at < plot.data[0][0] || at > (plot.data[0].at(-1) ?? at) ? '' : label(at)));
  return {
    ...options,
    cursor: {y: false, drag: {x: false, y: false}, points: {show: false}},
    scales: {x: {time: false, range: positions}, y: {range: (/** @type {Plot} */ plot) => heights(plot, stacked)}},
    axes: [{...x, space: 20 + CHARACTER_WIDTH * label(0).length, incrs: STEPS, values}, y],
    series: [{}, ...series.map(({stroke}) => ({fill: stroke, width: 0, points: {show: false}, paths: (/** @type {Plot} */ plot, /** @type {number} */ i) => bars(plot, i, stacked)}))],
  };
}

/** @param {Plot} plot */
function positions({data: [all]}) {
  const [first = 0, last = 0] = [all[0], all.at(-1)];
  const margin = Math.max(1, MIN_POSITIONS - (last - first)) / 2;
  return [first - margin, last + margin];
}

/**
 * Where a stacked bar begins: at the end of those before it that point the same way.
 * @type {(plot: Plot, series: number, i: number) => number}
 */
const baseOf = ({data}, series, i) => data.slice(1, series).reduce((sum, values) => sum + (values[i] < 0 === data[series][i] < 0 ? values[i] : 0), 0);

/** @type {(plot: Plot, stacked: boolean) => number[]} */
function heights(plot, stacked) {
  const ends = plot.data.slice(1).flatMap((values, series) => values.map((value, i) => value + (stacked ? baseOf(plot, series + 1, i) : 0)));
  const [low, high] = [Math.min(0, ...ends), Math.max(0, ...ends)];
  return low || high ? [low * 1.1, high * 1.1] : [0, 1];
}

/**
 * The series stand side by side, or on top of each other. uPlot's own bars would cover each other.
 * @type {(plot: Plot, series: number, stacked: boolean) => {fill: Path2D}}
 */
function bars(plot, series, stacked) {
  const fill = new Path2D();
  const width = stacked ? FILLED : FILLED / (plot.data.length - 1);
  plot.data[series].forEach((value, i) => {
    if (value !== null) {
      const start = plot.data[0][i] - FILLED / 2 + (stacked ? 0 : (series - 1) * width);
      const base = stacked ? baseOf(plot, series, i) : 0;
      const [left, right] = [start, start + width].map(at => plot.valToPos(at, 'x', true));
      const [bottom, top] = [base, base + value].map(at => plot.valToPos(at, 'y', true));
      fill.rect(left, bottom, Math.max(1, right - left - 1), top - bottom);
    }
  });
  return {fill};
}
