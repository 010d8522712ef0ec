import { useSyncExternalStore } from 'react';

type NameOf = (code: string) => string;

let known: NameOf | undefined;
let isComing = false;
const waiting = new Set<() => void>();

function subscribe(tell: () => void): () => void {
  waiting.add(tell);
  return () => waiting.delete(tell);
}

async function fetchNames(): Promise<void> {
  isComing = true;
  try {
    known = (await import('./regions.js')).regionName;
    for (const tell of waiting) tell();
  } catch {
    // No network: asked for again when a region is shown next.
  } finally {
    isComing = false;
  }
}

/** Regions by their names. They are many, and fetched when the first one is shown; until then, or without a network, the code must do. */
export function useRegionName(): NameOf {
  const nameOf = useSyncExternalStore(subscribe, () => known);
  return (code) => {
    if (nameOf === undefined && !isComing) void fetchNames();
    return nameOf?.(code) ?? code;
  };
}
