import { createFinalURL, createQuerySerializer, defaultPathSerializer as pathSerializer } from 'openapi-fetch';

const asked = new Map<string, Promise<Response>>();
const querySerializer = createQuerySerializer();

interface Parameters {
  readonly path?: Record<string, string>;
  readonly query?: Record<string, unknown>;
}

/**
 * Under the address that the client will give to the same question. An answer that nobody took `within` milliseconds is not given to
 * anybody: it may no longer be true.
 */
export function ask(path: string, params: Parameters = {}, within = 30_000) {
  const address = createFinalURL(path, { baseUrl: location.origin, params, pathSerializer, querySerializer });
  const answer = fetch(address);
  asked.set(address, answer);
  setTimeout(() => asked.delete(address), within);
  return answer.then((response) => response.clone());
}

/** Something has changed: what was answered before says how it was. */
export const forgetAsked = (): void => asked.clear();

/** What was asked before the client was there is not asked again: each answer is given once, and none after a write. */
export async function answerTo({ method, url }: Request): Promise<Response | undefined> {
  if (method !== 'GET') forgetAsked();
  const answer = asked.get(url);
  asked.delete(url);
  return answer?.catch(() => undefined);
}
