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

/** Whether the page is on its way to paper, where nobody scrolls. */
export const usePrinting = (): boolean => useSyncExternalStore(watch, () => isPrinting);
