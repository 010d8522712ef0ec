import { Button, Group, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client.js';
import type { components } from '../api/schema.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useReasons } from '../reasons/reasons.js';
import { everybodyOf, useWho } from '../travellers/who-travels.js';
import { useFormat } from '../ui/format.js';
import { ProblemNotice } from '../ui/problem-notice.js';

type LastLook = components['schemas']['LastLookView'];

/** The answer with which the person may leave. */
const GOOD = {
  consent: 'yes',
  fitness: 'yes',
  litigation: 'no',
  'papers-and-plan': 'yes',
  'interpreter-paid': 'yes',
  'medicine-for-30-days': 'yes',
  'escort-to-arrival-point': 'yes',
} as const satisfies Record<LastLook['kind'], 'yes' | 'no'>;
export const isLastLook = (code: string): code is LastLook['kind'] => Object.hasOwn(GOOD, code);

interface Props {
  readonly planned: PlannedReturn;
  readonly look: LastLook;
  readonly question: string;
  /** As they are shown beside it. */
  readonly journeys: readonly components['schemas']['PlannedJourneyView'][] | undefined;
}

function AtOne({ planned: { caseRef, revision }, look: { kind, personRef, outcome, checkedAt }, question, journeys }: Props) {
  const { t } = useTranslation('journey');
  const format = useFormat();
  const recheck = api.useMutation('post', '/api/returns/{caseRef}/rechecks', { meta: { takesAnyRevision: true } });
  const answers = (['yes', 'no'] as const).map((said) => ({ said, means: said === GOOD[kind] ? 'holds' : 'fails' }) as const);
  const read = journeys && { readJourneys: journeys.map(({ journeyId, version }) => `${journeyId}:${version}`) };
  const last = answers.find(({ means }) => means === outcome);
  return (
    <>
      <Text>{question}</Text>
      {last !== undefined && checkedAt !== null && (
        <Text size="sm">{t('last-answer', { answer: t(last.said), when: format.time(checkedAt) })}</Text>
      )}
      <Group gap="xs">
        {answers.map(({ said, means }) => (
          <Button
            key={said}
            size="xs"
            variant="default"
            loading={recheck.isPending}
            aria-label={`${question} ${t(said)}`}
            onClick={() =>
              recheck.mutate({
                params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
                body: { kind, outcome: means, ...read, ...(personRef === null ? {} : { personRef }) },
              })
            }
          >
            {t(said)}
          </Button>
        ))}
      </Group>
      {recheck.error !== null && <ProblemNotice error={recheck.error} isWrite />}
    </>
  );
}

/** One of the last looks, at each who travels: what one of them says is said for nobody else. Before its time it is only named. */
export function LastLooks({
  planned,
  kind,
  looks,
  journeys,
}: {
  readonly planned: PlannedReturn;
  readonly kind: LastLook['kind'];
  readonly looks: readonly LastLook[];
  readonly journeys?: Props['journeys'];
}) {
  const { t } = useTranslation('journey');
  const question = useReasons()(kind);
  const whoIs = useWho(everybodyOf(planned));
  const asked = looks.filter((look) => look.kind === kind);
  if (asked.length === 0) return `${question} ${t('asked-shortly-before')}`;
  return asked.map((look) => {
    const person = everybodyOf(planned).find(({ personRef }) => personRef === look.personRef);
    const about = everybodyOf(planned).length > 1 && person !== undefined ? `${whoIs(person)}: ${question}` : question;
    return <AtOne key={look.personRef} planned={planned} look={look} question={about} journeys={journeys} />;
  });
}
