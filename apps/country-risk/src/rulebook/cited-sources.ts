import type { Bibliography, Citation, Instrument } from './rulebook-content.js';

export type CitedSource = Citation & Instrument;

/** Citations with their titles and dates of application. */
export const citedSources = (citations: readonly Citation[], bibliography: Bibliography): CitedSource[] =>
  citations.map((citation) => ({ title: citation.instrument, ...bibliography[citation.instrument], ...citation }));

/** Returns the cited sources, each marked with whether it is in force on the given day (`YYYY-MM-DD`). */
export const sourcesOn = (
  day: string,
  citations: readonly Citation[],
  bibliography: Bibliography,
): (CitedSource & { inForce: boolean })[] =>
  citedSources(citations, bibliography).map((source) => ({
    ...source,
    inForce: (source.from ?? day) <= day && day <= (source.until ?? day),
  }));

/** The period of application in words, such as `from 2010-12-24 until 2027-10-16`; empty without dates. */
export const periodOf = ({ from, until }: Pick<Instrument, 'from' | 'until'>): string =>
  [...(from === undefined ? [] : [`from ${from}`]), ...(until === undefined ? [] : [`until ${until}`])].join(' ');
