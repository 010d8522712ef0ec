import { Box, Loader, Text } from '@mantine/core';
import { memo } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Paged } from './all-pages.js';
import { useVisibleRows } from './visible-rows.js';

interface Props<T> {
  /** The list's name, for screen readers. */
  readonly label: string;
  readonly items: readonly T[];
  readonly keyOf: (item: T) => string;
  readonly children: (item: T) => ReactNode;
  /** The estimated row height in pixels. The closer the estimate, the less the rows move once measured. */
  readonly rowHeight: number | ((item: T) => number);
  readonly more: Paged;
  readonly empty: ReactNode;
}

/** Memoised, so that rows do not re-render while the list scrolls. */
const Row = memo(({ item, show }: { readonly item: unknown; readonly show: (item: unknown) => ReactNode }) => show(item));

/**
 * A virtualised list of any length, which loads the next page as its end approaches. A printout has all loaded rows, and says if there are
 * more.
 */
export function LongList<T>({ label, items, keyOf, children, rowHeight, more, empty }: Props<T>) {
  const { container, shown, measure, height, isPrinting } = useVisibleRows<T, HTMLUListElement>(items, keyOf, rowHeight, more);
  if (items.length === 0) return typeof empty === 'string' ? <Text c="dimmed">{empty}</Text> : empty;
  return (
    <>
      <Box
        component="ul"
        ref={container}
        aria-label={label}
        pos="relative"
        h={isPrinting ? 'auto' : height}
        m={0}
        p={0}
        style={{ listStyle: 'none' }}
      >
        {shown.map(({ index, key, start }) => (
          <li
            key={key}
            ref={measure}
            data-index={index}
            aria-setsize={more.hasNextPage ? -1 : items.length}
            aria-posinset={index + 1}
            style={isPrinting ? {} : { position: 'absolute', insetInline: 0, top: start }}
          >
            <Row item={items[index]} show={children as (item: unknown) => ReactNode} />
          </li>
        ))}
      </Box>
      <ListEnd count={items.length} more={more} isPrinting={isPrinting} />
    </>
  );
}

/** Shown below a long list: a loader for the next page or, in print, a note that the list continues. */
export function ListEnd({ count, more, isPrinting }: { readonly count: number; readonly more: Paged; readonly isPrinting: boolean }) {
  const { t } = useTranslation();
  return (
    <>
      {isPrinting && more.hasNextPage && <Text size="sm">{t('list.cut', { count })}</Text>}
      {more.isFetchingNextPage && <Loader size="sm" role="status" aria-label={t('loading')} />}
    </>
  );
}
