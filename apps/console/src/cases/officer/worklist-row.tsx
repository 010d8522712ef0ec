import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { isBeingAssessed } from '@safeguard/vocabulary/stages';
import { lazy, memo, Suspense, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { components } from '../../shared/api/schema.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { StateBadge } from '../../shared/ui/state-badge.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { useTitles } from '../../shared/ui/titles.js';
import { whenDue } from './due-on.js';

export type Summary = components['schemas']['ReturnSummary'];

const News = lazy(() => import('../history/news.js'));

const DAY_MS = 86_400_000;
const NONE = '–';

/** The rows' translation functions, made once for the table: making them in each row would slow scrolling. */
export function useWords() {
  const { t } = useTranslation(['officer', 'terms']);
  const format = useFormat();
  const titleOf = useTitles();
  return useMemo(() => ({ t, format, titleOf }), [t, format, titleOf]);
}

interface Cell {
  readonly row: Summary;
  readonly words: ReturnType<typeof useWords>;
}

/** What the case is waiting for, in one line. */
function detailsOf({ row, words: { t, titleOf } }: Cell): string {
  const { state, reasons, progress } = row;
  if (isBeingAssessed(row)) return t('worklist.tasks', { done: progress.done, total: progress.total });
  if (state === 'ready-for-decision' && reasons.includes('T-09')) return t('worklist.cooling-off');
  if (state === 'ready-for-decision' && reasons.includes('T-06')) return t('view.second');
  if (reasons.includes('G-08')) return t('worklist.stopped');
  if (reasons.includes('G-07')) return t('worklist.objection');
  return reasons.flatMap((code) => (code.startsWith('SG-') ? titleOf(code) : [])).join(comma());
}

function Details(cell: Cell) {
  const details = detailsOf(cell);
  const { news } = cell.row;
  return (
    <>
      <div className="dimmed">{details}</div>
      {news !== null && news.length > 0 && (
        <Suspense>
          <News kinds={news} />
        </Suspense>
      )}
    </>
  );
}

/** Unknown facts raise the level, so it is not shown before the assessment is complete. */
function Level({ row, words: { t } }: Cell) {
  const { level } = row;
  if (level === null || isBeingAssessed(row)) return NONE;
  const name = t(`terms:level.${level}`);
  if (level === 'standard') return name;
  return (
    <span className="toned" data-tone={level === 'elevated' ? 'waiting' : 'danger'}>
      {name}
    </span>
  );
}

function Turn({ row: { yourTurn, turnOf }, words: { t } }: Cell) {
  if (yourTurn)
    return (
      <span className="toned" data-tone="info">
        {t('worklist.your-turn')}
      </span>
    );
  return turnOf === 'nobody' ? NONE : t(`terms:who.${turnOf as 'officer'}`);
}

function Due({ row: { dueOn }, words: { t, format } }: Cell) {
  if (dueOn === null) return NONE;
  if (whenDue(dueOn) === 'due.on') return format.shortDay(dueOn);
  return (
    <>
      {format.shortDay(dueOn)} <StatusBadge tone="danger">{t('worklist.overdue')}</StatusBadge>
    </>
  );
}

const daysSince = (time: string): number => Math.max(0, Math.floor((Date.now() - Date.parse(time)) / DAY_MS));

/** The cells of one case, in the order of `COLUMNS`. */
export const Cells = memo(function Cells(cell: Cell) {
  const { row, words } = cell;
  const { t, format } = words;
  const { caseRef, state, destinationCountry, travelWindow, turnOf, since } = row;
  return (
    <>
      <th scope="row">
        <Link className="work-title" href={`/returns/${caseRef}`} dir="ltr">
          {caseNumberOf(caseRef)}
        </Link>
      </th>
      <td>
        {isBeingAssessed(row) ? (
          <StatusBadge tone="info">{t('worklist.in-progress')}</StatusBadge>
        ) : (
          <StateBadge state={state} name={t(`terms:state.${state}`)} />
        )}
      </td>
      <td>
        <Details {...cell} />
      </td>
      <td>{destinationCountry === null ? NONE : format.country(destinationCountry)}</td>
      <td>{travelWindow === null ? NONE : format.shortDay(travelWindow.earliest)}</td>
      <td>
        <Level {...cell} />
      </td>
      <td>
        <Turn {...cell} />
      </td>
      <td>{turnOf === 'nobody' ? NONE : format.span(daysSince(since), 'day')}</td>
      <td>
        <Due {...cell} />
      </td>
    </>
  );
});
