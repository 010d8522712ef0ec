type Headers = Readonly<Record<string, string | string[] | undefined>>;

/**
 * Returns whether the browser reports that the request came from one of our pages. Browsers send `Origin` with every unsafe request, and
 * pages cannot forge it or `Sec-Fetch-Site`. If both are absent, the result is false.
 */
export function isFromOwnPage(headers: Headers, publicOrigin: string): boolean {
  const { origin, 'sec-fetch-site': site } = headers;
  if (origin === undefined && site === undefined) return false;
  return (origin === undefined || origin === publicOrigin) && (site === undefined || site === 'same-origin');
}
