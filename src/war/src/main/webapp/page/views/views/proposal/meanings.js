/** What a column of numbers is likely to mean, by its name and its values. These guesses only preselect what the user can change. */

import {mostly} from './columns.js';

/** @import {Amount, Column} from './columns.js' */

/** @param {string} alternatives whole words, in which * stands for any letters */
export const anyWord = alternatives => new RegExp(`(^| )(${alternatives.replaceAll('*', '\\S*')})( |$)`, 'u');

/** @param {{name: string}} column UnitPrice and unit_price both give "unit price" */
export const wordsOf = ({name}) =>
  name
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .match(/[\p{L}\p{M}]+|\d+|[#%№]/gu)
    ?.join(' ') ?? '';

const ID = /(^| )(ids?|uuid|sku|ean|upc|isbn|gtin|plu|\S*code|código|ref|reference|zip|postal|plz|cep|mcc|\S*phone|tel|telefon|mobile|iban|blz|suffix|\S*nummer|номер|код|№)( |$)|(^| )(number|num|no|nr|#|type|status|method|version|level|index)$|^(n º|nº|número)|(order|customer|user|product|invoice|item)id$/u;
const LABEL = anyWord('year|month|week|weekday|day|date|hour|quarter|jahr|monat|año|ano|год|timestamp|priority|position|sequence|rank|port|store|shop|table|room|register|terminal|account|card|order|invoice|receipt|line|row|customer|user|product|category');
const RATIO = anyWord('rates?|ratio|%|percent*|pct|per|each|avg|average|mean|median|min|max|minimum|maximum|p \\d+|ctr|cpc|cpm|roas|rating|score|age|temp|temperature|speed|limit|multiplier|factor|hourly|*kurs|steuersatz|stundensatz|zinssatz|taux|курс|ставка|unit (price|cost|amount)|unit(price|cost)|unit[aá]ri*|unitaire|einzelpreis');
const LEVEL = anyWord('balance|saldo|solde|kontostand|остаток|баланс|stock|inventory|on hand|remaining|cumulative|running|ytd|odometer|reading');
const COORDINATE = anyWord('lat|latitude|lon|lng|longitude|altitude|x|y');
const PRICE = anyWord('prices?|preis|prix|precio|preço|prezzo|цена|msrp');
const TOTAL = anyWord('totals?|subtotal|sum|extended|gesamt*');
const MONEY = anyWord(
  'amount|amt|totals?|subtotal|sales|revenue|costs?|cogs|spend|profit|prices?|fees?|tax|taxes|vat|tips?|gratuity|discounts?|refunds?|refunded|shipping|gross|net|paid|charges?|payments?|payout|commission|credit|debit|deposits?|withdrawals?|money|income|expenses?|fare|cash|cashback|tender|duties|pay|' +
    '*betrag|umsatz|summe|*preis|gebühr*|soll|haben|montant|prix|débit|crédit|importe|monto|precio|valor|preço|importo|bedrag|kwota|сумма|стоимость|цена|комиссия|кэшбэк|金额|金額',
);
const QUANTITY = anyWord('qty|quantity|count|number of|units|items|pieces|pcs|orders|visits|clicks|requests|calls|tokens|credits|points|[kmgt]?i?bytes|[kmgt]i?b|kwh|kg|grams|weight|km|miles|distance|hours|minutes|seconds|ms|days|nights|duration|usage amount|menge|anzahl|stunden|quantité|cantidad|quantidade|unidades|количество|数量');

/** No real amount has this many digits, so such a cell is an id even under a name like Payment. */
const LONG_DIGITS = /^\d{16,}$/;

const CODES = new Set(Intl.supportedValuesOf('currency'));

/** @param {{name: string}} column */
export const isId = column => ID.test(wordsOf(column));

/** @param {{name: string}} column */
export const isQuantity = column => QUANTITY.test(wordsOf(column)) && !/(cost|price|fee|sales|revenue|discount|tax)$/.test(wordsOf(column));

/** @type {(column: {name: string}) => string | undefined} as in "Fee (EUR)" or amount_usd */
export const currencyIn = ({name}) => [/(?:^|[ (_[.])([A-Z]{3})[)\]]?$/.exec(name)?.[1], /[ (_.](usd|eur|gbp)\)?$/.exec(name)?.[1].toUpperCase()].find(code => code && code !== 'ALL' && CODES.has(code));

/** @type {(column: {name: string}) => string} as in "Energy (kWh)" */
export const unitIn = column => currencyIn(column) ?? /[([](\p{Sc}|[kMGT]?Wh|[KMGT]i?B|bytes|kg|g|lbs?|oz|km|mi|m|m³|l|h|min|s|ms)[)\]]$/u.exec(column.name)?.[1] ?? '';

/** @param {Amount} amount */
export const isMoney = amount => !amount.isDuration && (Boolean(currencyIn(amount)) || /\p{Sc}/u.test(amount.name) || (MONEY.test(wordsOf(amount)) && !isQuantity(amount)));

/** @param {Amount} amount */
export const hasFractions = ({numbers}) => numbers.some(number => number?.scale && number.units);

/** @param {Amount} amount 501.0 is whole too */
const isWhole = ({numbers}) => numbers.every(number => !number || number.units % 10n ** BigInt(number.scale) === 0n);

/** @param {Amount} amount NaN stands for what is no number */
export const floatsOf = ({numbers}) => numbers.map(number => (number ? Number(number.units) / 10 ** number.scale : NaN));

/** @type {(column: Amount, other: Amount) => boolean} whether the column changes by the other's amount from row to row, in either order of rows */
function isBalanceOf(column, other) {
  const [levels, amounts] = [column, other].map(({numbers}) => floatsOf({...column, numbers: numbers.slice(0, 100)}));
  const steps = levels.slice(1).map((level, i) => Math.abs(level - levels[i]));
  return [0, 1].some(shift => {
    // Among fractions of a cent, any two numbers are less than half a cent apart.
    const fitting = steps.map((step, i) => (Math.abs(step - Math.abs(amounts[i + shift])) < Math.min(0.005, step / 1000) ? step : 0)).filter(Boolean);
    return new Set(fitting).size >= 3 && 2 * fitting.length > steps.length;
  });
}

/** @param {Column & Amount} column */
function looksLikeId(column) {
  const {texts, values} = column;
  const counts = texts.length > 3 && texts.every((text, row) => Number(text) === Number(texts[0]) + row);
  const isLong = values.every(text => /^\d{8,}$/.test(text) && text.length === values[0].length);
  return counts || isLong || values.some(text => /^0\d+$/.test(text)) || mostly(column, text => /^20[0-3]\d$/.test(text));
}

/** @type {(column: Column & Amount, all: Amount[]) => string | undefined} why a sum of the column would mean nothing */
export function whyNoSum(column, all) {
  const words = wordsOf(column);
  const isNamed = isMoney(column) || isQuantity(column);
  if (isId(column) || column.values.some(text => LONG_DIGITS.test(text.trim())) || (!isNamed && isWhole(column) && (LABEL.test(words.split(' ').at(-1) ?? '') || looksLikeId(column))) || /(^| )(at|created|updated)$/.test(words)) {
    return 'Looks like an id, a code or a date';
  }
  if (LEVEL.test(words) || all.some(other => other !== column && isBalanceOf(column, other))) {
    return 'Looks like a balance';
  }
  // Where no row has a quantity, a price is what was paid.
  if (PRICE.test(words) && !TOTAL.test(words) && all.some(isQuantity)) {
    return 'Looks like a unit price';
  }
  return RATIO.test(words.replace(/ min$/, '')) ? 'Looks like a rate or an average' : !isNamed && COORDINATE.test(words) ? 'Looks like a coordinate' : undefined;
}

/** @type {(amount: Amount, unit: string, currency?: Column | null) => number | undefined} the places with which money is shown; undefined shows the exact figure */
export function decimalsOf(whole, unit, currency) {
  const amount = {...whole, numbers: whole.numbers.filter((_, row) => !currency || currency.texts[row] === (unit || 'NONE'))};
  const isCurrency = CODES.has(unit.toUpperCase());
  const scale = amount.numbers.reduce((most, number) => Math.max(most, number?.scale ?? 0), 0);
  const sizes = floatsOf(amount).filter(Boolean).map(Math.abs);
  // The costs of single API calls would all be shown as 0.00.
  const isTiny = scale > 2 && 2 * sizes.filter(size => size < 0.1).length > sizes.length;
  if (isTiny || !(isCurrency || /\p{Sc}/u.test(unit) || (['', 'NONE'].includes(unit) && scale > 0 && (isMoney(amount) || (scale === 2 && !isQuantity(amount)))))) {
    return undefined;
  }
  const usual = isCurrency ? new Intl.NumberFormat('en', {style: 'currency', currency: unit}).resolvedOptions().maximumFractionDigits : 2;
  return usual || (isWhole(amount) ? 0 : 2);
}

/** @type {(one: string, other: string) => number} how well the first name fits the second, as Presentment Currency fits Presentment Amount */
export const likeness = (one, other) => (one.match(/\p{Lu}?\p{Ll}+|\p{Lu}+/gu) ?? []).reduce((all, word) => all + (other.toLowerCase().includes(word.toLowerCase()) ? 3 : -1), 0);
