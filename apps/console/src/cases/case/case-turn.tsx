import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useCauses } from '../../shared/reasons/reasons.js';
import { useRules } from '../../shared/rules/rules.js';
import { comma } from '../../shared/ui/format.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { OF_COUNTRY_DATA } from './assessment.js';
import type { OpenSafeguard, PlannedReturn } from './planned-return.js';
import { useSafeguardStatus } from './safeguard-status.js';

/** The step that an open safeguard calls for, and a sentence that explains it. */
function useSafeguardStep(planned: PlannedReturn): (open: OpenSafeguard) => readonly [step: string, explained?: string] {
  const { t } = useTranslation(['case-page', 'tasks']);
  const { wordingOf } = useRules();
  const { groupOf, lineOf } = useSafeguardStatus(planned);
  return (open) => {
    const { code, bar, standing, awaits, question, nextStep } = open;
    if (bar !== null) return [t(`next.bar-${bar}`)];
    if (awaits.length > 0 || code === 'SG-34') return [lineOf(open)];
    // The remedy of SG-44 also asks for the case conference, which is recorded by the time it is a senior officer's turn.
    if (standing === 'unanswered' && open.effect === 'senior-review' && open.whose === 'senior-officer')
      return code === 'SG-44' ? [t('tasks:senior-awaited')] : [t('tasks:senior-awaited'), wordingOf(code, 'remedy', nextStep)];
    if (standing !== 'unanswered' || groupOf(open) === 'reported') return [lineOf(open), wordingOf(code, 'remedy', nextStep)];
    if (OF_COUNTRY_DATA.has(code)) return [t('next.country-data')];
    return [t('next.unanswered', { question: wordingOf(code, 'question', question ?? open.title) })];
  };
}

interface Props {
  readonly planned: PlannedReturn;
  /** Replaces the general description of the turn. */
  readonly sentence?: string | undefined;
}

/** Who has to do what. */
export function CaseTurn({ planned, sentence }: Props) {
  const { turn, yourTurn, reasons, openSafeguards } = planned;
  const { t } = useTranslation(['case', 'case-page', 'officer', 'terms']);
  const { nameOf } = useFacts();
  const causeOf = useCauses();
  const stepFor = useSafeguardStep(planned);
  const describe = (): ReturnType<typeof stepFor> => {
    if (sentence !== undefined) return [sentence];
    if (turn.about === 'consent') return [causeOf(turn.codes.at(-1) ?? '')];
    if (turn.about === 'approved') return [t('case-page:next.preparing')];
    if (turn.about !== 'safeguard') return [t(`turn.${turn.about}`, { names: turn.codes.map(nameOf).join(comma()) })];
    const open = openSafeguards.find(({ code }) => code === turn.codes[0]);
    return open === undefined ? [turn.sentence] : stepFor(open);
  };
  const [step, explained] = describe();
  return (
    <>
      <Text>
        <strong>{t(`terms:who.${turn.whose as 'officer'}`)}:</strong> {step}
        {yourTurn && (
          <>
            {' '}
            <StatusBadge tone="info">{t('officer:worklist.your-turn')}</StatusBadge>
          </>
        )}
      </Text>
      {turn.about === 'other' && (
        <Text>
          {reasons
            .filter((code) => !/^S[GV]-/.test(code))
            .map(causeOf)
            .join(' ')}
        </Text>
      )}
      {explained !== undefined && <Text>{explained}</Text>}
    </>
  );
}
