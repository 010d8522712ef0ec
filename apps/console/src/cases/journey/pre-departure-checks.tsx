import { Alert, Button, Group, Text } from '@mantine/core';
import { useReducer } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import { everybodyOf, useWho } from '../travellers/who-travels.js';
import { useAsRead } from '../../shared/ui/last-read.js';
import { useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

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
export const isPreDepartureCheck = (code: string): code is LastLook['kind'] => Object.hasOwn(GOOD, code);

interface Props {
  readonly planned: PlannedReturn;
  readonly look: LastLook;
  readonly question: string;
  /** As they are shown beside it. */
  readonly readJourneys: string[] | undefined;
  readonly isRebooked: boolean;
}

function AtOne({
  planned: { caseRef, revision },
  look: { kind, personRef, outcome, checkedAt },
  question,
  readJourneys,
  isRebooked,
}: Props) {
  const { t } = useTranslation('journey');
  const format = useFormat();
  const recheck = api.useMutation('post', '/api/returns/{caseRef}/rechecks', { meta: { takesAnyRevision: true } });
  const answers = (['yes', 'no'] as const).map((said) => ({ said, means: said === GOOD[kind] ? 'holds' : 'fails' }) as const);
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
            disabled={isRebooked && means === 'holds'}
            loading={recheck.isPending}
            aria-label={`${question} ${t(said)}`}
            onClick={() =>
              recheck.mutate({
                params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
                body: { kind, outcome: means, ...(readJourneys && { readJourneys }), ...(personRef === null ? {} : { personRef }) },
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

/** The page shows a new flight as it comes, maybe while the officer telephones about the former one. */
function useRebooked(name: string, shown: string | undefined) {
  const read = useAsRead(name, shown);
  const [, redraw] = useReducer((times: number) => times + 1, 0);
  const readOn = (): void => {
    read.set(shown);
    redraw();
  };
  return { isRebooked: (read.get() ?? shown) !== shown, readOn };
}

/** One of the last looks, at each who travels: what one of them says is said for nobody else. Before its time it is only named. */
export function PreDepartureChecks({
  planned,
  kind,
  looks,
  journeys,
}: {
  readonly planned: PlannedReturn;
  readonly kind: LastLook['kind'];
  readonly looks: readonly LastLook[];
  readonly journeys?: readonly components['schemas']['PlannedJourneyView'][];
}) {
  const { t } = useTranslation(['journey', 'case']);
  const question = useReasons()(kind);
  const whoIs = useWho(everybodyOf(planned));
  const asked = looks.filter((look) => look.kind === kind);
  const readJourneys = journeys?.map(({ journeyId, version }) => `${journeyId}:${version}`);
  const { isRebooked, readOn } = useRebooked(`look ${planned.caseRef} ${kind}`, asked.length === 0 ? undefined : readJourneys?.join());
  if (asked.length === 0) return `${question} ${t('asked-shortly-before')}`;
  const questions = asked.map((look) => {
    const person = everybodyOf(planned).find(({ personRef }) => personRef === look.personRef);
    const about = everybodyOf(planned).length > 1 && person !== undefined ? `${whoIs(person)}: ${question}` : question;
    return (
      <AtOne key={look.personRef} planned={planned} look={look} question={about} readJourneys={readJourneys} isRebooked={isRebooked} />
    );
  });
  return (
    <>
      {questions}
      {/* Below the answers: its button must not come to lie where a yes was about to be clicked. */}
      {isRebooked && (
        <Alert color="yellow" mt="xs">
          <Text size="sm">{t('rebooked')}</Text>
          <Button size="xs" mt="xs" onClick={readOn}>
            {t('case:changed.read')}
          </Button>
        </Alert>
      )}
    </>
  );
}
