import { Alert, List, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useCauses } from '../../shared/reasons/reasons.js';
import { useRules } from '../../shared/rules/rules.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { useTitles } from '../../shared/ui/titles.js';
import { whenDue } from '../officer/due-on.js';
import { useHelpInDoubt } from './unconfirmed-support.js';
import { OVER } from './planned-return.js';
import type { PlannedReturn } from './planned-return.js';

const COLOURS: Partial<Record<PlannedReturn['state'], string>> = {
  approved: 'green',
  'ready-for-decision': 'cyan',
  'awaiting-support': 'yellow',
};

/** What suspended it may be over: without this, whoever is to confirm again reads only that nothing stands in the way. */
function SuspendedBecause({ causes }: { readonly causes: readonly string[] }) {
  const { t } = useTranslation('case');
  const causeOf = useCauses();
  // A new version lacks review and support for a moment, which is no cause; which services are missing stands further down.
  const meant = causes.includes('revised') ? ['revised'] : causes.filter((code) => !code.startsWith('SV-'));
  return (
    <div>
      <Text size="sm">{t('answer.because')}</Text>
      <List size="sm">
        {[...new Set(meant.map(causeOf))].map((cause) => (
          <List.Item key={cause}>{cause}</List.Item>
        ))}
      </List>
    </div>
  );
}

function Turn({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case', 'officer', 'terms']);
  const format = useFormat();
  const titleOf = useTitles();
  const { nameOf } = useFacts();
  const { wordingOf } = useRules();
  const causeOf = useCauses();
  const { turn, yourTurn, dueOn } = planned;
  // The state knows nothing of a cooling-off, or of a no on another file.
  const state = turn.about === 'consent' && planned.state !== 'suspended' ? 'blocked' : planned.state;
  const whose = turn.whose as 'officer';
  const [first = ''] = turn.codes;
  const names = turn.codes.map((code) => nameOf(code)).join(comma());
  const causes = state === 'suspended' ? (planned.approval?.suspendedBecause ?? []) : [];
  const isSafeguard = turn.about === 'safeguard';
  const alarm = turn.about === 'danger-reported' || turn.about === 'not-arrived' ? turn.about : undefined;
  // The turn of a return that is over says nothing of a halt, and the danger is not over with it.
  const isDangerUnsaid = OVER.has(state) && planned.halts.includes('not-safe') && alarm !== 'danger-reported';
  const isSignerBarred = planned.reasons.includes('separation-of-duties') && !causes.includes('separation-of-duties');
  const step = (): string => {
    if (turn.about === 'consent') return causeOf(turn.codes.at(-1) ?? '');
    return turn.about === 'safeguard' ? titleOf(first) : t(`turn.${turn.about}`, { names });
  };
  return (
    <Alert
      color={alarm === undefined && !isDangerUnsaid ? (COLOURS[state] ?? 'gray') : 'red'}
      title={<Text fw={700}>{t(`answer.${state === 'departed' ? (alarm ?? state) : state}`)}</Text>}
      c="var(--mantine-color-text)"
      variant="outline"
    >
      <Stack gap={4}>
        <Text>
          <strong>{t(`terms:who.${whose}`)}:</strong> {step()}
          {yourTurn && (
            <>
              {' '}
              <mark>{t('officer:worklist.your-turn')}</mark>
            </>
          )}
        </Text>
        {isDangerUnsaid && <Text fw={600}>{causeOf('not-safe')}</Text>}
        {isSignerBarred && <Text>{causeOf('separation-of-duties')}</Text>}
        {isSafeguard && <Text>{wordingOf(first, 'remedy', turn.sentence)}</Text>}
        {isSafeguard && turn.codes.length > 1 && <Text size="sm">{t('turn.more', { count: turn.codes.length - 1 })}</Text>}
        {causes.length > 0 && <SuspendedBecause causes={causes} />}
        {dueOn !== null && (
          <Text size="sm" c="dimmed">
            {t(`officer:${whenDue(dueOn)}`, { when: format.day(dueOn) })}
          </Text>
        )}
      </Stack>
    </Alert>
  );
}

/** Turns that ask for a signature or the departure. */
const GOING_AHEAD = new Set<PlannedReturn['turn']['about']>([
  'decision',
  'decision-again',
  'second-signature',
  'reconfirmation',
  'approved',
]);

/** The first thing to read: may this person be returned, and if not, who must do what by when. The API says it (design 8), but for a doubt. */
export function CaseVerdict({ planned }: { readonly planned: PlannedReturn }) {
  const { inDoubt } = useHelpInDoubt(planned);
  if (inDoubt.length === 0 || !GOING_AHEAD.has(planned.turn.about)) return <Turn planned={planned} />;
  const state = planned.state === 'suspended' ? 'suspended' : 'awaiting-support';
  const turn: PlannedReturn['turn'] = { ...planned.turn, whose: 'partner', about: 'support', codes: [...inDoubt] };
  return <Turn planned={{ ...planned, state, turn, yourTurn: false, dueOn: null }} />;
}
