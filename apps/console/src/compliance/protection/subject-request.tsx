import { Alert, Button, Checkbox, Group, Stack, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { problemOf, slugOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { useKept } from '../../shared/ui/form-state.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { TextForm } from '../../shared/ui/text-form.js';
import { Export } from '../../cases/subject-export/export.js';

type Hold = NonNullable<components['schemas']['ErasureRequestDto']['despite']>[number];

const REFERENCE = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** The officer’s own word (EV-29) on whether each disclosure had its basis. It holds for 30 days. */
function DisclosureCheck({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('protection');
  const check = api.useMutation('post', '/api/returns/{caseRef}/disclosure-check');
  const record = (outcome: 'favourable' | 'adverse') => check.mutate({ params: { path: { caseRef } }, body: { outcome } });
  return (
    <section aria-labelledby="check">
      <Title order={2} id="check" mb="xs">
        {t('check')}
      </Title>
      <Text mb="xs">{t('check.explained')}</Text>
      <Group>
        <Button variant="default" loading={check.isPending} onClick={() => record('favourable')}>
          {t('check.favourable')}
        </Button>
        <Button variant="default" loading={check.isPending} onClick={() => record('adverse')}>
          {t('check.adverse')}
        </Button>
      </Group>
      {check.isSuccess && (
        <Alert color="green" role="status" mt="xs">
          {t('check.done')}
        </Alert>
      )}
      {check.error !== null && <ProblemNotice error={check.error} isWrite />}
    </section>
  );
}

function LegalHold({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('protection');
  const format = useFormat();
  const params = { path: { caseRef } };
  const hold = api.useQuery('get', '/api/returns/{caseRef}/legal-hold', { params });
  const set = api.useMutation('post', '/api/returns/{caseRef}/legal-hold');
  const groundSeen = hold.data?.grounds.at(-1)?.actId;
  return (
    <section aria-labelledby="legal">
      <Title order={2} id="legal" mb="xs">
        {t('legal')}
      </Title>
      <Loaded query={hold}>
        {({ isHeld, grounds }) => (
          <Stack>
            <Text aria-live="polite">{t(isHeld ? 'legal.held' : 'legal.not-held')}</Text>
            {grounds.map(({ actId, recordedAt, reasons }) => (
              <Text key={actId} style={{ overflowWrap: 'anywhere', whiteSpace: 'pre-wrap' }}>
                {format.day(recordedAt)} · <bdi>{reasons ?? t('legal.unreadable')}</bdi>
              </Text>
            ))}
            <TextForm
              name={`hold ${caseRef}`}
              label={t('legal.why')}
              action={t(isHeld ? 'legal.add' : 'legal.hold')}
              send={(reasons) => set.mutateAsync({ params, body: { isHeld: true, reasons } })}
            />
            {groundSeen !== undefined && (
              <TextForm
                name={`release ${caseRef}`}
                label={t('legal.why-over')}
                action={t('legal.release')}
                send={(reasons) => set.mutateAsync({ params, body: { isHeld: false, reasons, groundSeen } })}
              />
            )}
          </Stack>
        )}
      </Loaded>
    </section>
  );
}

function Erase({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('protection');
  const [holds, setHolds] = useState<readonly Hold[]>([]);
  const [despite, setDespite] = useState<Hold[]>([]);
  const erase = api.useMutation('post', '/api/returns/{caseRef}/erasure', {
    onError: (error) => {
      if (slugOf(error) === 'file-held') setHolds(problemOf(error)?.['holds'] as Hold[]);
    },
  });
  // Kept like the reasons: those of one person left behind alone would erase everybody.
  const [typed, setTyped, forget] = useKept(`erasure ${caseRef} person`, '');
  const one = typed.trim() === '' ? {} : { personRef: typed.trim() };
  return (
    <section aria-labelledby="erase">
      <Title order={2} id="erase" mb="xs">
        {t('erase')}
      </Title>
      <Text mb="xs">{t('erase.explained')}</Text>
      {erase.isSuccess ? (
        <Alert color="green" role="status">
          {t('erase.done')}
        </Alert>
      ) : (
        <Stack>
          <TextInput
            label={t('erase.person')}
            description={t('erase.person.explained')}
            maw={420}
            value={typed}
            onChange={({ currentTarget }) => setTyped(currentTarget.value)}
          />
          {holds.length > 0 && (
            <Checkbox.Group label={t('erase.despite')} value={despite} onChange={setDespite}>
              {holds.map((hold) => (
                <Checkbox key={hold} mt="xs" value={hold} label={t(`hold.${hold}`)} />
              ))}
            </Checkbox.Group>
          )}
          <TextForm
            name={`erasure ${caseRef}`}
            label={t('erase.why')}
            action={t('erase')}
            send={(reasons) => erase.mutateAsync({ params: { path: { caseRef } }, body: { reasons, despite, ...one } })}
            onDone={forget}
          />
        </Stack>
      )}
    </section>
  );
}

/** What a person may ask for: all that is known of them, and that it be erased. */
export function Screen() {
  const { t } = useTranslation('protection');
  const [typed, setTyped] = useState(useSearchParams()[0].get('case') ?? '');
  const caseRef = typed.trim().toLowerCase();
  const isReference = REFERENCE.test(caseRef);
  return (
    <Page title={t('menu.one-person')}>
      <Text>{t('reference.first')}</Text>
      <TextInput
        label={t('reference')}
        description={t('reference.explained')}
        maw={420}
        value={typed}
        error={typed.trim().length >= 36 && !isReference ? t('reference.wrong') : undefined}
        onChange={({ currentTarget }) => setTyped(currentTarget.value)}
      />
      {isReference && (
        <>
          <Export key={`export ${caseRef}`} caseRef={caseRef} />
          <DisclosureCheck key={`check ${caseRef}`} caseRef={caseRef} />
          <LegalHold key={`hold ${caseRef}`} caseRef={caseRef} />
          <Erase key={`erase ${caseRef}`} caseRef={caseRef} />
        </>
      )}
    </Page>
  );
}
