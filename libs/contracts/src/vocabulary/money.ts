/**
 * ISO 4217 currencies that do not have two decimals. `Intl` is unsuitable, because it follows cash conventions and differs between
 * versions.
 */
const OTHER_DECIMALS: readonly (readonly [number, string])[] = [
  [0, 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF'],
  [3, 'BHD IQD JOD KWD LYD OMR TND'],
  [4, 'CLF UYW'],
];

export const decimalsOf = (currency: string): number => OTHER_DECIMALS.find(([, codes]) => codes.split(' ').includes(currency))?.[0] ?? 2;

/** Returns the number of minor units in one unit of the currency: 100 for the euro, 1 for the yen, 1,000 for the Tunisian dinar. */
export const minorUnitsIn = (currency: string): number => 10 ** decimalsOf(currency);

/** Formats minor units for `language`. The currency is left out if none is chosen yet. */
export function formatAmount(amount: number, currency: string, language: string): string {
  const decimals = decimalsOf(currency);
  const digits = { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
  const options = /^[A-Z]{3}$/.test(currency) ? ({ style: 'currency', currency, ...digits } as const) : digits;
  return new Intl.NumberFormat(language, options).format(amount / 10 ** decimals);
}
