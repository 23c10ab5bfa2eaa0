/**
 * The columns that are computed from a view's totals: formulas stored in the view, formulas in the address, and built-in comparisons
 * such as the share of the total.
 */

import {quoted} from './formulas.js';
import {labelOf} from './labels.js';
import {ALL_TIME, changed, chartedValue, listOf, windowOf} from './query.js';

/** @import {Definition, Measure} from './draft.js' */
/** @typedef {{name: string, formula: string, label?: string, unit?: string, needsWindow?: boolean, problem?: string}} StoredFormula */
/** @typedef {{name: string, label: string, how: Measure, formula?: string}} DerivedColumn */

/**
 * The comparisons that the Calculate menu offers for the charted value. `lacks` says why one does not fit the query, if it does not.
 * @type {(query: URLSearchParams, definition: Definition) => {name: string, title: string, lacks: string | false, columns: DerivedColumn[]}[]}
 */
export function comparisons(query, definition) {
  const value = chartedValue(query, definition);
  if (!value) {
    return [];
  }
  const how = definition.values?.[value] ?? {};
  const [x, label] = [quoted(value), labelOf(definition, value)];
  const window = windowOf(query) === ALL_TIME ? 'period' : windowOf(query);
  const lacksWindow = windowOf(query) === ALL_TIME && 'choose a window first';
  const lacksSum = !how.count && how.sum === undefined && 'only for counts and sums';
  return [
    {
      name: 'share',
      title: 'Share of the total',
      lacks: lacksSum || (listOf(query, 'by').length === 0 && 'group the totals first'),
      columns: [{name: 'share-percent', label: `Share of ${label}`, how: {unit: '%'}, formula: `round(100 * ${x} / total(${x}), 1)`}],
    },
    {
      name: 'previous',
      title: `Previous ${window}`,
      lacks: lacksWindow,
      columns: [
        {name: 'previous-window', label: `Previous ${label}`, how, formula: `previous(${x})`},
        // A loss that shrinks is a rise.
        {name: 'change-percent', label: 'Change', how: {unit: '%'}, formula: `round(100 * (${x} - previous(${x})) / abs(previous(${x})), 1)`},
      ],
    },
    {name: 'running', title: 'Running total', lacks: lacksSum || lacksWindow, columns: [{name: 'running-sum', label: `Running ${label}`, how, formula: `running(${x})`}]},
  ];
}

/** @param {string} parameter a name, an equals sign and a formula */
export const derivedName = parameter => parameter.split('=')[0].trim();

/** @type {(stored: StoredFormula[], hasWindow: boolean) => DerivedColumn[]} */
export const storedColumns = (stored, hasWindow) =>
  stored.filter(one => !one.problem && (hasWindow || !one.needsWindow)).map(({name, label = name, unit}) => ({name, label, how: {unit}}));

/** @type {(definition: Definition, stored: DerivedColumn[]) => string | undefined} A response has a stored formula only if `values` names it. */
export const valuesWith = ({values = {}}, stored) => (stored.length > 0 ? [...Object.keys(values), ...stored.map(one => one.name)].join(',') : undefined);

/**
 * The computed columns of a resolved query, and the request that makes the API return them.
 * @type {(asked: URLSearchParams, definition: Definition, stored: StoredFormula[]) => {request: URLSearchParams, columns: DerivedColumn[]}}
 */
export function derived(asked, definition, stored) {
  const own = asked.getAll('derive').map(derivedName);
  const kept = storedColumns(stored, windowOf(asked) !== ALL_TIME).filter(one => !own.includes(one.name));
  const offered = comparisons(asked, definition);
  const compared = offered.filter(one => !one.lacks && listOf(asked, 'compare').includes(one.name)).flatMap(one => one.columns);
  const columns = [...kept, ...own.map(name => ({name, label: name, how: {}})), ...compared];
  const hidden = [...stored.filter(one => !one.problem), ...offered.flatMap(one => one.columns)].map(one => one.name).filter(name => !columns.some(one => one.name === name));
  const sort = listOf(asked, 'sort').filter(one => !hidden.includes(one.replace(/^-/, '')));
  const request = changed(asked, {values: valuesWith(definition, kept), sort: sort.join(',')});
  compared.forEach(one => request.append('derive', `${one.name}=${one.formula}`));
  return {request, columns};
}
