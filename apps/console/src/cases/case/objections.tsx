import { Badge, Button, Group, Paper, Radio, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useFormat } from '../../shared/ui/format.js';
import { useKept } from '../../shared/ui/form-state.js';
import { SearchedSelect } from '../../shared/ui/searched-select.js';
import { TextForm } from '../../shared/ui/text-form.js';
import { ASKED } from './fact-field.js';
import type { PlannedReturn } from './planned-return.js';

type Objection = PlannedReturn['objections'][number];
const OUTCOMES = ['upheld', 'partly-upheld', 'dismissed'] as const;
const UPHELD: { readonly outcome: (typeof OUTCOMES)[number]; readonly about: readonly string[] } = { outcome: 'upheld', about: [] };

/** Resolved by a senior officer who took no part in a decision; the server says so to whoever did. */
function Resolution({ caseRef, objectionId }: { readonly caseRef: string; readonly objectionId: string }) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  // Kept as the reasons are: those of a no would stand under a yes.
  const [said, say, forget] = useKept(`resolution ${caseRef} ${objectionId} outcome`, UPHELD);
  const { outcome, about } = said;
  const { nameOf } = useFacts();
  const resolve = api.useMutation('post', '/api/objections/{objectionId}/resolution');
  if (!isOpen)
    return (
      <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
        {t('objection.resolve')}
      </Button>
    );
  return (
    <Stack>
      <Radio.Group label={t('objection.outcome')} value={outcome} onChange={(value) => say({ ...said, outcome: value })}>
        <Stack gap="xs" mt="xs">
          {OUTCOMES.map((value) => (
            <Radio key={value} value={value} label={t(`objection.${value}`)} />
          ))}
        </Stack>
      </Radio.Group>
      {outcome !== 'dismissed' && (
        <SearchedSelect
          label={t('objection.about')}
          data={ASKED.map((fact) => ({ value: fact, label: nameOf(fact) }))}
          value={about}
          onChange={(facts) => say({ ...said, about: facts })}
        />
      )}
      <TextForm
        name={`resolution ${caseRef} ${objectionId}`}
        label={t('objection.reasons')}
        description={t('decision.reasons-explained')}
        action={t('objection.resolve')}
        send={(reasons) =>
          resolve.mutateAsync({
            params: { path: { objectionId } },
            body: { outcome, reasons, ...(outcome === 'dismissed' || about.length === 0 ? {} : { about: [...about] }) },
          })
        }
        onDone={() => {
          forget();
          setOpen(false);
        }}
      />
    </Stack>
  );
}

/** After it was found right: somebody who signed nothing says what answers it. */
function Answered({ caseRef, objectionId }: { readonly caseRef: string; readonly objectionId: string }) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const resolve = api.useMutation('post', '/api/objections/{objectionId}/resolution');
  if (!isOpen)
    return (
      <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
        {t('objection.say-answered')}
      </Button>
    );
  return (
    <TextForm
      name={`answer ${caseRef} ${objectionId}`}
      label={t('objection.why-answered')}
      description={t('decision.reasons-explained')}
      action={t('objection.say-answered')}
      send={(reasons) => resolve.mutateAsync({ params: { path: { objectionId } }, body: { outcome: 'answered', reasons } })}
      onDone={() => setOpen(false)}
    />
  );
}

function Card({ caseRef, objection }: { readonly caseRef: string; readonly objection: Objection }) {
  const { t } = useTranslation(['case', 'terms']);
  const format = useFormat();
  const isSenior = useMe().roles.includes('senior-officer');
  const { objectionId, lodgedBy, lodgedAt, grounds, outcome, stands } = objection;
  return (
    <Paper withBorder p="sm">
      <Stack gap="xs">
        <Group justify="space-between">
          <Text size="sm" c="dimmed">
            {t(`terms:who.${lodgedBy as 'monitor'}`)} · {format.time(lodgedAt)}
          </Text>
          <Badge color={stands ? 'red' : 'gray'} variant="dot" tt="none">
            {outcome === null ? t('objection.open') : t(`objection.${outcome}`)}
          </Badge>
        </Group>
        <Text style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>{grounds ?? <strong>{t('stop.unreadable')}</strong>}</Text>
        {stands && outcome !== null && <Text size="sm">{t('objection.answer-it')}</Text>}
        {stands && outcome !== null && isSenior && <Answered caseRef={caseRef} objectionId={objectionId} />}
        {outcome === null &&
          (isSenior ? <Resolution caseRef={caseRef} objectionId={objectionId} /> : <Text size="sm">{t('objection.waits')}</Text>)}
      </Stack>
    </Paper>
  );
}

/** Who contests this return, why, and what became of it. */
export function Objections({ planned: { caseRef, objections } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  if (objections.length === 0) return null;
  return (
    <section aria-labelledby="objections">
      <Title order={2} id="objections" mb="xs">
        {t('objection.title')}
      </Title>
      <Stack>
        {objections.map((objection) => (
          <Card key={objection.objectionId} caseRef={caseRef} objection={objection} />
        ))}
      </Stack>
    </section>
  );
}
