import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { ArrowDown, ArrowUp, ChevronsUpDown } from 'lucide-react';
import type { Paged } from '../../shared/ui/all-pages.js';
import { ListEnd } from '../../shared/ui/long-list.js';
import { useVisibleRows } from '../../shared/ui/visible-rows.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import type { Order } from './worklist-filter.js';
import { Cells, useRowFormatters } from './worklist-row.js';
import type { Summary } from './worklist-row.js';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';

/**
 * Widths are in rem; the next-step column takes the remaining width. `orders` holds the API's sort keys for ascending and descending order.
 */
const COLUMNS = [
  { name: 'case', width: 11 },
  { name: 'destination', width: 9.5, orders: ['destination', '-destination'] },
  { name: 'state', width: 10.5, orders: ['state', '-state'] },
  { name: 'turn' },
  { name: 'level', width: 6.75, orders: ['level', '-level'] },
  { name: 'travel', width: 4.5, orders: ['travel', '-travel'] },
  { name: 'deadline', width: 4.75, orders: ['deadline', '-deadline'] },
] as const satisfies readonly { name: string; width?: number; orders?: readonly [Order, Order] }[];

const isPhone = matchMedia('(width < 57rem)');
/** On a phone each row is a card. With a table row's height as the estimate, the first render would draw three screens of them. */
const estimatedRowHeight = (): number => (isPhone.matches ? 120 : 46);

export type SelectedRows = ReadonlyMap<string, Summary>;

/** The selection for a bulk action. */
export interface RowSelection {
  readonly chosen: SelectedRows;
  readonly choose: (chosen: SelectedRows) => void;
}

export interface Sorting {
  readonly order: Order;
  readonly sort: (order: Order) => void;
}

interface HeadingProps extends Sorting {
  readonly label: string;
  readonly width: string | undefined;
  readonly orders: readonly [Order, Order];
}

function SortableHeading({ label, width, orders: [up, down], order, sort }: HeadingProps) {
  const direction = order === up ? 'ascending' : order === down ? 'descending' : undefined;
  const Icon = direction === undefined ? ChevronsUpDown : { ascending: ArrowUp, descending: ArrowDown }[direction];
  return (
    <th scope="col" aria-sort={direction} style={{ width }}>
      <button type="button" onClick={() => sort(order === up ? down : up)}>
        {label}
        <Icon />
      </button>
    </th>
  );
}

function Choice({ row, label, chosen, choose }: RowSelection & { readonly row: Summary; readonly label: string }) {
  const toggle = (): void => {
    const next = new Map(chosen);
    if (!next.delete(row.caseRef)) next.set(row.caseRef, row);
    choose(next);
  };
  return (
    <td>
      <input type="checkbox" aria-label={label} checked={chosen.has(row.caseRef)} onChange={toggle} />
    </td>
  );
}

/** Takes the place of the rows outside the visible window. */
const Spacer = ({ height }: { readonly height: number }) => height > 0 && <tr aria-hidden style={{ height }} />;

interface Props {
  readonly rows: readonly Summary[];
  readonly more: Paged;
  readonly sorting: Sorting;
  readonly choosing?: RowSelection | undefined;
}

/** A doubt does not change the return, and so sends no live update. */
const DOUBT_POLL_MS = 60_000;

/** Cases as a table of any length. The server sorts it, so the order covers the pages not yet fetched. */
export function WorklistTable({ rows, more, sorting, choosing }: Props) {
  const words = useRowFormatters();
  const { t } = words;
  const nameOf = useAccountName();
  const { may, userId } = useMe();
  const enabled = may('support-request.send');
  const inDoubt = api.useQuery('get', '/api/support-requests/in-doubt', {}, { enabled, refetchInterval: DOUBT_POLL_MS }).data?.caseRefs;
  const visible = useVisibleRows<Summary, HTMLTableSectionElement>(rows, ({ caseRef }) => caseRef, estimatedRowHeight, more);
  const { container, shown, measure, height, isPrinting } = visible;
  const hasNames = rows.some(({ name }) => name !== null);
  // A column without any value is left out, as the deadlines are among ended cases.
  const hasLevels = rows.some(({ knownLevel }) => knownLevel !== null);
  const hasDeadlines = rows.some(({ dueOn }) => dueOn !== null);
  const columns = COLUMNS.filter(({ name }) => (name !== 'level' || hasLevels) && (name !== 'deadline' || hasDeadlines));
  return (
    <>
      <div className="work-list case-table" data-choosing={choosing && true}>
        <table aria-label={t('menu.worklist')} aria-rowcount={more.hasNextPage ? -1 : rows.length + 1}>
          <thead>
            <tr aria-rowindex={1}>
              {choosing !== undefined && (
                <th scope="col" style={{ width: '2.4rem' }}>
                  <input
                    type="checkbox"
                    aria-label={t('worklist.choose-all')}
                    checked={rows.every(({ caseRef }) => choosing.chosen.has(caseRef))}
                    onChange={({ currentTarget: { checked } }) =>
                      choosing.choose(new Map(checked ? rows.map((row) => [row.caseRef, row]) : []))
                    }
                  />
                </th>
              )}
              {columns.map((column) => {
                const label = t(`column.${column.name === 'case' && hasNames ? 'person' : column.name}`);
                const width = 'width' in column ? `${String(column.width)}rem` : undefined;
                return 'orders' in column ? (
                  <SortableHeading key={column.name} label={label} width={width} orders={column.orders} {...sorting} />
                ) : (
                  <th key={column.name} scope="col" style={{ width }}>
                    {label}
                  </th>
                );
              })}
            </tr>
          </thead>
          <tbody ref={container}>
            <Spacer height={shown[0]?.start ?? 0} />
            {shown.map(({ index, key }) => {
              const row = rows[index] as Summary;
              return (
                <tr key={key} ref={measure} data-index={index} aria-rowindex={index + 2}>
                  {choosing !== undefined && (
                    <Choice row={row} label={t('worklist.choose', { reference: caseNumberOf(row.caseRef) })} {...choosing} />
                  )}
                  <Cells
                    row={row}
                    isInDoubt={inDoubt?.includes(row.caseRef) === true}
                    words={words}
                    hasLevels={hasLevels}
                    hasDeadlines={hasDeadlines}
                    officer={
                      row.responsibleOfficer === null || row.responsibleOfficer === userId ? undefined : nameOf(row.responsibleOfficer)
                    }
                  />
                </tr>
              );
            })}
            <Spacer height={height - (shown.at(-1)?.end ?? 0)} />
          </tbody>
        </table>
      </div>
      <ListEnd count={rows.length} more={more} isPrinting={isPrinting} />
    </>
  );
}
