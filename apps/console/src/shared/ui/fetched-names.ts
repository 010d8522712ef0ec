import { useSyncExternalStore } from 'react';

/** The most ids that one request may carry. */
const BATCH_SIZE = 20;
/** A missing name is requested again after this time, because its owner may have signed in or the network may be back. */
const RETRY_AFTER_MS = 60_000;

type FetchNames = (ids: string[]) => Promise<ReadonlyMap<string, string>>;

/**
 * Returns a hook that looks up names by id. The ids of one rendering are fetched together, and their names are kept. The lookup returns
 * undefined while a name is being fetched, and null if there is none.
 */
export function fetchedNames(fetchNames: FetchNames): () => (id: string) => string | null | undefined {
  const names = new Map<string, string | null>();
  const askedAt = new Map<string, number>();
  const listeners = new Set<() => void>();
  const waiting: string[] = [];
  let version = 0;

  async function fetchWaiting(): Promise<void> {
    const ids = waiting.splice(0, BATCH_SIZE);
    if (ids.length === 0) return;
    const found = await fetchNames(ids).catch(() => undefined);
    for (const id of ids) names.set(id, found?.get(id) ?? null);
    version += 1;
    for (const listener of listeners) listener();
  }

  function lookUp(id: string): string | null | undefined {
    const name = names.get(id);
    if (name == null && Date.now() - (askedAt.get(id) ?? 0) > RETRY_AFTER_MS) {
      askedAt.set(id, Date.now());
      waiting.push(id);
      setTimeout(() => void fetchWaiting());
    }
    return name;
  }

  function subscribe(listener: () => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }

  return function useNames() {
    useSyncExternalStore(subscribe, () => version);
    return lookUp;
  };
}
