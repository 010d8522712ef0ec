import { Checkbox, Group } from '@mantine/core';
import { lazy, memo, Suspense, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { components } from '../../shared/api/schema.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { StateBadge } from '../../shared/ui/state-badge.js';
import { useTitles } from '../../shared/ui/titles.js';
import { whenDue } from './due-on.js';

type Summary = components['schemas']['ReturnSummary'];

// What the first look at the list does not need comes when it is needed.
const News = lazy(() => import('../history/news.js'));

const safeguardsOf = ({ reasons }: Summary): string[] => reasons.filter((code) => code.startsWith('SG-'));
const NAMED = 2;

/** What rows are written with: once for a list, since in each row it would take the browser longer than all the rest of it. */
export function useWords() {
  const { t } = useTranslation(['officer', 'terms']);
  const format = useFormat();
  const titleOf = useTitles();
  return useMemo(() => ({ t, format, titleOf }), [t, format, titleOf]);
}

type Words = ReturnType<typeof useWords>;

/** Why a return does not go on: how many safeguards stand open, and the first of them by name. */
function inTheWay(codes: readonly string[], { t, titleOf }: Words): string {
  const names = [...codes.slice(0, NAMED).map((code) => titleOf(code)), ...(codes.length > NAMED ? ['…'] : [])];
  return `${t('safeguards.title', { count: codes.length })} (${names.join(comma())})`;
}

const isCoolingOff = ({ state, reasons }: Summary): boolean => state === 'ready-for-decision' && reasons.includes('T-09');

function Row({ row, words }: { readonly row: Summary; readonly words: Words }) {
  const { t, format } = words;
  const { caseRef, state, destinationCountry, travelWindow, level, dueOn, news, turnOf, yourTurn } = row;
  const details = [
    destinationCountry === null ? `${t('register.destinationCountry')}: ${t('unknown')}` : format.country(destinationCountry),
    ...(travelWindow === null ? [] : [t('case.travel', { days: format.days(travelWindow.earliest, travelWindow.latest) })]),
    ...(level === null ? [] : [t(`terms:level.${level}`)]),
    ...(yourTurn || turnOf === 'nobody' ? [] : [t('worklist.turn', { who: t(`terms:who.${turnOf as 'officer'}`) })]),
  ];
  const open = safeguardsOf(row);
  return (
    <Link href={`/returns/${caseRef}`} className="row">
      <span>
        <strong>
          {t('case.title', { reference: caseRef.slice(-8) })}
          {yourTurn && (
            <>
              {' '}
              <mark>{t('worklist.your-turn')}</mark>
            </>
          )}
        </strong>
        <span className="dimmed">{details.join(' · ')}</span>
        {open.length > 0 && <span>{inTheWay(open, words)}</span>}
        {isCoolingOff(row) && <span>{t('worklist.cooling-off')}</span>}
        {dueOn !== null && <span>{t(whenDue(dueOn), { when: format.day(dueOn) })}</span>}
        {news !== null && news.length > 0 && (
          <Suspense>
            <News kinds={news} />
          </Suspense>
        )}
      </span>
      <StateBadge state={state} name={t(`terms:state.${state}`)} />
    </Link>
  );
}

/** Two lines in a frame, and one more for each further thing that is said. */
export const heightOf = (row: Summary): number =>
  83 + 22 * [row.dueOn !== null, safeguardsOf(row).length > 0, isCoolingOff(row), (row.news?.length ?? 0) > 0].filter(Boolean).length;

export type Chosen = ReadonlyMap<string, Summary>;

/** Several returns at once. */
export interface Choosing {
  readonly chosen: Chosen;
  readonly choose: (chosen: Chosen) => void;
}

interface RowProps {
  readonly row: Summary;
  readonly words: Words;
  readonly choosing: Choosing | undefined;
}

export const ChoosableRow = memo(function ChoosableRow({ row, words, choosing }: RowProps) {
  if (choosing === undefined) return <Row row={row} words={words} />;
  const { chosen, choose } = choosing;
  return (
    <Group wrap="nowrap" gap="sm">
      <Checkbox
        aria-label={words.t('worklist.choose', { reference: row.caseRef.slice(-8) })}
        checked={chosen.has(row.caseRef)}
        onChange={({ currentTarget: { checked } }) =>
          choose(
            new Map([...[...chosen].filter(([caseRef]) => caseRef !== row.caseRef), ...(checked ? [[row.caseRef, row] as const] : [])]),
          )
        }
      />
      <Row row={row} words={words} />
    </Group>
  );
});
