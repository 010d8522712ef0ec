import { Problem } from '../problem/problem.js';

const ELSEWHERE: readonly unknown[] = ['cross-site', 'same-site'];
const LOADED: readonly unknown[] = ['no-cors', 'cors'];
const FRAMES: readonly unknown[] = ['iframe', 'frame', 'embed', 'object', 'fencedframe'];

/**
 * Throws 403 for a request that another site makes a browser send invisibly: as an image, from a script or in a frame. It runs before rate
 * limiting, or such a page could exhaust the limits of everybody at that address. Links that users follow are allowed.
 */
export function refuseEmbedded(headers: Readonly<Record<string, unknown>>): void {
  if (
    ELSEWHERE.includes(headers['sec-fetch-site']) &&
    (LOADED.includes(headers['sec-fetch-mode']) || FRAMES.includes(headers['sec-fetch-dest']))
  )
    throw new Problem(
      'foreign-page',
      403,
      'Cross-origin browser requests are not accepted. Send the request from the console or from a server.',
    );
}
