import { useWindowVirtualizer } from '@tanstack/react-virtual';
import { startTransition, useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useAllPages } from './all-pages.js';
import type { Paged } from './all-pages.js';
import { usePrinting } from './printing.js';

/** The next page is fetched when fewer rows than this are left below the window. */
const ROWS_AHEAD = 10;

/**
 * Returns the rows of a long list to render: those near the viewport, or all when printing. `start` and `end` are pixels from the top of
 * `container`. Each row needs `ref={measure}` and `data-index`.
 */
export function useVisibleRows<T, E extends HTMLElement>(
  items: readonly T[],
  keyOf: (item: T) => string,
  rowHeight: number | ((item: T) => number),
  more: Paged,
) {
  const [top, setTop] = useState(0);
  const container = useRef<E>(null);
  // The first render draws only the rows in view. The rows around them are drawn afterwards.
  const [hasRendered, setHasRendered] = useState(false);
  useEffect(() => startTransition(() => setHasRendered(true)), []);
  const locate = useCallback(() => {
    let offset = 0;
    for (let at: Element | null = container.current; at instanceof HTMLElement; at = at.offsetParent) offset += at.offsetTop;
    setTop(offset);
  }, []);
  // Measure the list's position after every render, because the content above may have changed, with or without this component. An
  // unchanged position causes no re-render.
  useLayoutEffect(locate);
  useEffect(() => {
    const observer = new ResizeObserver(locate);
    observer.observe(document.body);
    return () => observer.disconnect();
  }, [locate]);
  const rows = useWindowVirtualizer({
    count: items.length,
    estimateSize: (index) => (typeof rowHeight === 'number' ? rowHeight : rowHeight(items[index] as T)),
    overscan: hasRendered ? 4 : 0,
    scrollMargin: top,
    // Rows may lag a frame behind the scrolling: they are drawn before they come into view.
    useFlushSync: false,
    getItemKey: (index) => keyOf(items[index] as T),
  });
  const isPrinting = usePrinting();
  const near = rows.getVirtualItems();
  useAllPages(more, (near.at(-1)?.index ?? 0) >= items.length - ROWS_AHEAD);
  const shown = isPrinting
    ? items.map((item, index) => ({ index, key: keyOf(item), start: 0, end: 0 }))
    : near.map(({ index, key, start, end }) => ({ index, key, start: start - top, end: end - top }));
  return { container, shown, measure: rows.measureElement, height: isPrinting ? 0 : rows.getTotalSize(), isPrinting };
}
