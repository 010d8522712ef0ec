import { Group, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { optionsOf, reasonsField } from '../../shared/form/fields.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { Card } from '../../shared/ui/card.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { UserText } from '../../shared/ui/user-text.js';
import { ActionButton } from '../../shared/form/action-button.js';
import { ASKABLE_FACTS } from './fact-field.js';
import type { PlannedReturn } from './planned-return.js';

type Objection = PlannedReturn['objections'][number];
const OUTCOMES = ['upheld', 'partly-upheld', 'dismissed'] as const;

/** Lets a senior officer resolve an objection. The server rejects anybody who took part in a decision. */
function Resolution({ caseRef, objectionId }: { readonly caseRef: string; readonly objectionId: string }) {
  const { t } = useTranslation('case');
  const { nameOf } = useFacts();
  return (
    <ActionButton
      label={t('objection.resolve')}
      path="/api/objections/{objectionId}/resolution"
      params={{ objectionId }}
      name={`outcome ${caseRef}`}
      fields={[
        {
          name: 'outcome',
          kind: 'choice',
          label: t('objection.outcome'),
          options: optionsOf(OUTCOMES, (each) => t(`objection.${each}`)),
          initial: 'upheld',
        },
        {
          name: 'about',
          kind: 'search',
          label: t('objection.about'),
          options: optionsOf(ASKABLE_FACTS, nameOf),
          isOptional: true,
          isAsked: ({ outcome }) => outcome !== 'dismissed',
        },
        ...reasonsField('reasons', t('objection.reasons'), { hint: t('decision.reasons-explained') }),
      ]}
    />
  );
}

/** After an objection is upheld, a senior officer who signed nothing records how it was remedied. */
function MarkAnswered({ caseRef, objectionId }: { readonly caseRef: string; readonly objectionId: string }) {
  const { t } = useTranslation('case');
  return (
    <ActionButton
      label={t('objection.say-answered')}
      path="/api/objections/{objectionId}/resolution"
      params={{ objectionId }}
      fields={reasonsField('reasons', t('objection.why-answered'), { hint: t('decision.reasons-explained') })}
      name={`answer ${caseRef}`}
      fixed={{ outcome: 'answered' }}
    />
  );
}

function ObjectionCard({ caseRef, objection }: { readonly caseRef: string; readonly objection: Objection }) {
  const { t } = useTranslation(['case', 'terms']);
  const format = useFormat();
  const mayResolve = useMe().may('objection.resolve');
  const { objectionId, lodgedBy, lodgedAt, grounds, outcome, stands, hasAnswer } = objection;
  return (
    <Stack gap="xs">
      <Group justify="space-between">
        <SideNote>
          {t(`terms:who.${lodgedBy as 'monitor'}`)} · {format.time(lodgedAt)}
        </SideNote>
        <StatusBadge tone={stands ? 'danger' : 'neutral'}>{outcome === null ? t('objection.open') : t(`objection.${outcome}`)}</StatusBadge>
      </Group>
      <UserText text={grounds ?? t('stop.unreadable')} {...(grounds === null && { fw: 700 })} />
      {stands && outcome !== null && <Text size="sm">{t('objection.answer-it')}</Text>}
      {stands && hasAnswer === true && mayResolve && <MarkAnswered caseRef={caseRef} objectionId={objectionId} />}
      {outcome === null &&
        (mayResolve ? <Resolution caseRef={caseRef} objectionId={objectionId} /> : <Text size="sm">{t('objection.waits')}</Text>)}
    </Stack>
  );
}

/** Lists the objections to this return, with their grounds and outcomes. */
export function Objections({ planned: { caseRef, objections } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  if (objections.length === 0) return null;
  return (
    <Card id="objections" title={t('objection.title')} tone={objections.some(({ stands }) => stands) ? 'danger' : undefined}>
      <Stack>
        {objections.map((objection) => (
          <ObjectionCard key={objection.objectionId} caseRef={caseRef} objection={objection} />
        ))}
      </Stack>
    </Card>
  );
}
