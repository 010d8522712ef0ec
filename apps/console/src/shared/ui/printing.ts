import { useSyncExternalStore } from 'react';

let isPrinting = false;

function watch(changed: () => void): () => void {
  const note = ({ type }: Event): void => {
    isPrinting = type === 'beforeprint';
    changed();
  };
  addEventListener('beforeprint', note);
  addEventListener('afterprint', note);
  return () => {
    removeEventListener('beforeprint', note);
    removeEventListener('afterprint', note);
  };
}

/** True while the page is being printed, when lists cannot rely on scrolling. */
export const usePrinting = (): boolean => useSyncExternalStore(watch, () => isPrinting);
