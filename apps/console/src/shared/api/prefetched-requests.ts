import { createFinalURL, createQuerySerializer, defaultPathSerializer as pathSerializer } from 'openapi-fetch';

const prefetched = new Map<string, Promise<Response>>();
const querySerializer = createQuerySerializer();

interface Parameters {
  readonly path?: Record<string, string>;
  readonly query?: Record<string, unknown>;
}

/**
 * Starts a request under the same URL that the client will use. A response that is not used within `within` milliseconds is discarded,
 * because it may be outdated.
 */
export function prefetch(path: string, params: Parameters = {}, within = 30_000) {
  const address = createFinalURL(path, { baseUrl: location.origin, params, pathSerializer, querySerializer });
  const pending = fetch(address);
  prefetched.set(address, pending);
  setTimeout(() => prefetched.delete(address), within);
  return pending.then((response) => response.clone());
}

/** Discards all prefetched responses, because something has changed. */
export const clearPrefetched = (): void => prefetched.clear();

/** Returns the prefetched response for a request, if there is one. Each is used only once, and none after a write. */
export async function takePrefetched({ method, url }: Request): Promise<Response | undefined> {
  if (method !== 'GET') clearPrefetched();
  const pending = prefetched.get(url);
  prefetched.delete(url);
  return pending?.catch(() => undefined);
}
