import { Button, NativeSelect, Paper, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useFormat } from '../ui/format.js';
import { TextForm } from '../ui/text-form.js';

const WRONG = ['wrong-details', 'wrong-case', 'recorded-twice'] as const;

function TakeBack({ caseRef, actId }: { readonly caseRef: string; readonly actId: string }) {
  const { t } = useTranslation(['oversight', 'case']);
  const [isOpen, setOpen] = useState(false);
  const [reason, setReason] = useState<(typeof WRONG)[number]>('wrong-details');
  const retract = api.useMutation('post', '/api/returns/{caseRef}/retraction');
  if (!isOpen)
    return (
      <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
        {t('object.take-back')}
      </Button>
    );
  return (
    <>
      <Text size="sm">{t('object.take-back-explained')}</Text>
      <NativeSelect
        w="fit-content"
        label={t('case:other.wrong')}
        value={reason}
        data={WRONG.map((value) => ({ value, label: t(`case:other.${value}`) }))}
        onChange={({ currentTarget }) => setReason(currentTarget.value as typeof reason)}
      />
      <TextForm
        name={`take back ${caseRef} ${actId}`}
        label={t('case:other.why')}
        action={t('object.take-back')}
        pointer="#/explanation"
        send={(explanation) => retract.mutateAsync({ params: { path: { caseRef } }, body: { actId, reason, explanation } })}
      />
    </>
  );
}

/** Objections of the reader's side that stand: nobody else takes them back. */
export function OwnObjections({ planned: { caseRef, objections } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const format = useFormat();
  const own = objections.flatMap(({ ownActId, stands, ...said }) => (ownActId !== null && stands ? [{ actId: ownActId, ...said }] : []));
  if (own.length === 0) return null;
  return (
    <section aria-labelledby="own-objections">
      <Title order={2} id="own-objections" mb="xs">
        {t('objection.title')}
      </Title>
      <Stack>
        {own.map(({ actId, lodgedAt, grounds, outcome }) => (
          <Paper key={actId} withBorder p="sm">
            <Stack gap="xs">
              <Text size="sm" c="dimmed">
                {format.time(lodgedAt)} · {t(`objection.${outcome ?? 'open'}`)}
              </Text>
              <Text style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>{grounds}</Text>
              <TakeBack caseRef={caseRef} actId={actId} />
            </Stack>
          </Paper>
        ))}
      </Stack>
    </section>
  );
}
