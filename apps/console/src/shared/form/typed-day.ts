/**
 * Rewrites a day or month that was typed with dots, such as 30.4.1998 or 04.1998, with the year first. Any other text stays as it is, for
 * the server to judge: with slashes or a short year, the order would be a guess.
 */
export function withYearFirst(text: string): string {
  const [, day, month, year] = /^(?:(\d\d?)\. ?)?(\d\d?)\. ?(\d{4})$/.exec(text.trim()) ?? [];
  return year === undefined ? text : [year, month, day].flatMap((part) => part?.padStart(2, '0') ?? []).join('-');
}

/** Writes an example day as the language does, if `withYearFirst` reads that form. Otherwise the year stays first. */
export function exampleDay(day: string, language: string): string {
  const local = new Date(day).toLocaleDateString(language, { day: '2-digit', month: '2-digit', year: 'numeric', timeZone: 'UTC' });
  return withYearFirst(local) === day ? local : day;
}
