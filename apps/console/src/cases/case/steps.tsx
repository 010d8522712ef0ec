import { Anchor, Group } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useHelpInDoubt } from './unconfirmed-support.js';
import { isStopped } from './planned-return.js';
import type { Doubts, PlannedReturn } from './planned-return.js';

const OPEN: readonly PlannedReturn['state'][] = ['blocked', 'awaiting-support', 'ready-for-decision', 'suspended', 'approved'];

interface Step {
  /** Id of the heading where it is done. */
  readonly at: 'safeguards' | 'support' | 'decision' | 'departure';
  readonly isDone: boolean;
  readonly left?: string;
}

function stepsOf({ openSafeguards, support, state }: PlannedReturn, { inDoubt, isUnchecked }: Doubts): readonly Step[] {
  const uncovered = new Set([...(support?.uncovered ?? []), ...inDoubt]).size;
  const required = support?.required.length ?? 0;
  return [
    { at: 'safeguards', isDone: openSafeguards.length === 0, left: String(openSafeguards.length) },
    ...(support === null
      ? []
      : [
          {
            at: 'support',
            isDone: uncovered === 0 && !isUnchecked,
            left: `${isUnchecked ? '…' : required - uncovered}/${required}`,
          } as const,
        ]),
    { at: 'decision', isDone: state === 'approved' },
    { at: 'departure', isDone: false },
  ];
}

/** The way from here to the departure: what is done, what is left, and where it is done. It can be left and taken up at any point. */
export function Steps({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const doubts = useHelpInDoubt(planned);
  if (!OPEN.includes(planned.state)) return null;
  return (
    <Group component="nav" aria-label={t('steps.title')} gap="xs">
      {stepsOf(planned, doubts).map(({ at, isDone, left }) => (
        <Anchor key={at} href={`#${at}`} className="step" data-done={isDone || undefined} size="sm">
          {isDone ? '✓ ' : ''}
          {t(`steps.${at}`)}
          {!isDone && left !== undefined && <strong> {left}</strong>}
        </Anchor>
      ))}
      {/* Whoever needs it has no time to look for it. */}
      {!isStopped(planned) && (
        <Anchor href="#stop" className="step" c="red" size="sm">
          {t('stop.title')}
        </Anchor>
      )}
    </Group>
  );
}
