import { Box, Loader, Text } from '@mantine/core';
import { useWindowVirtualizer } from '@tanstack/react-virtual';
import { memo, startTransition, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useAllPages } from './all-pages.js';
import type { Paged } from './all-pages.js';
import { usePrinting } from './printing.js';

interface Props<T> {
  /** Says what is listed, for people who hear the page. */
  readonly label: string;
  readonly items: readonly T[];
  readonly keyOf: (item: T) => string;
  readonly children: (item: T) => ReactNode;
  /** What a row takes until it is measured, in pixels: the nearer, the less has to move. */
  readonly rowHeight: number | ((item: T) => number);
  readonly more: Paged;
  readonly empty: ReactNode;
}

/** What is in a row stays as it is while the list moves. */
const Row = memo(({ item, show }: { readonly item: unknown; readonly show: (item: unknown) => ReactNode }) => show(item));

/**
 * A list of any length: only what is near the window is in the page, and the next portion comes when its end is near. On paper stands
 * whatever has come, and that there is more.
 */
export function LongList<T>({ label, items, keyOf, children, rowHeight, more, empty }: Props<T>) {
  const { t } = useTranslation();
  const [top, setTop] = useState(0);
  const list = useRef<HTMLUListElement>(null);
  // What is seen at once comes first, and what somebody may scroll to after it.
  const [isSeen, setSeen] = useState(false);
  useEffect(() => startTransition(() => setSeen(true)), []);
  // What stands above may have grown; the same place changes nothing.
  // oxlint-disable-next-line react/exhaustive-deps
  useLayoutEffect(() => {
    setTop(list.current?.offsetTop ?? 0);
  });

  const rows = useWindowVirtualizer({
    count: items.length,
    estimateSize: (index) => (typeof rowHeight === 'number' ? rowHeight : rowHeight(items[index] as T)),
    overscan: isSeen ? 4 : 0,
    scrollMargin: top,
    // Rows may follow the scrolling by a frame: they are there before they are seen.
    useFlushSync: false,
    getItemKey: (index) => keyOf(items[index] as T),
  });
  const isPrinting = usePrinting();
  const near = rows.getVirtualItems();
  const shown = isPrinting ? items.map((item, index) => ({ index, key: keyOf(item), start: 0 })) : near;
  const isNearEnd = (near.at(-1)?.index ?? 0) >= items.length - 10;
  const { hasNextPage, isFetchingNextPage } = more;
  useAllPages(more, isNearEnd);
  if (items.length === 0) return typeof empty === 'string' ? <Text c="dimmed">{empty}</Text> : empty;
  return (
    <>
      <Box
        component="ul"
        ref={list}
        aria-label={label}
        pos="relative"
        h={isPrinting ? 'auto' : rows.getTotalSize()}
        m={0}
        p={0}
        style={{ listStyle: 'none' }}
      >
        {shown.map(({ index, key, start }) => (
          <li
            key={key}
            ref={rows.measureElement}
            data-index={index}
            aria-setsize={hasNextPage ? -1 : items.length}
            aria-posinset={index + 1}
            style={isPrinting ? {} : { position: 'absolute', insetInline: 0, top: start - rows.options.scrollMargin }}
          >
            <Row item={items[index]} show={children as (item: unknown) => ReactNode} />
          </li>
        ))}
      </Box>
      {isPrinting && hasNextPage && <Text size="sm">{t('list.cut', { count: items.length })}</Text>}
      {isFetchingNextPage && <Loader size="sm" role="status" aria-label={t('loading')} />}
    </>
  );
}
