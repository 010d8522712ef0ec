import { Alert, Button, Group, Stack, Text, TextInput } from '@mantine/core';
import { caseNumberDigits, caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { problemOf, slugOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { optionsOf, reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { InlineUserText } from '../../shared/ui/user-text.js';
import { Export } from '../../cases/subject-export/export.js';

type Hold = NonNullable<components['schemas']['ErasureRequestDto']['despite']>[number];

const REFERENCE = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** Records the data protection officer's disclosure check (EV-29): whether each disclosure had a legal basis. It is valid for 30 days. */
function DisclosureCheck({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('protection');
  const check = api.useMutation('post', '/api/returns/{caseRef}/disclosure-check');
  const record = (outcome: 'favourable' | 'adverse') => check.mutate({ params: { path: { caseRef } }, body: { outcome } });
  return (
    <TitledSection id="check" title={t('check')}>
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
    </TitledSection>
  );
}

function LegalHold({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('protection');
  const format = useFormat();
  const params = { path: { caseRef } };
  const hold = api.useQuery('get', '/api/returns/{caseRef}/legal-hold', { params });
  const groundSeen = hold.data?.grounds.at(-1)?.actId;
  return (
    <TitledSection id="legal" title={t('legal')}>
      <Loaded query={hold}>
        {({ isHeld, grounds }) => (
          <Stack>
            <Text aria-live="polite">{t(isHeld ? 'legal.held' : 'legal.not-held')}</Text>
            {grounds.map(({ actId, recordedAt, reasons }) => (
              <Text key={actId} style={{ overflowWrap: 'anywhere', whiteSpace: 'pre-wrap' }}>
                {format.day(recordedAt)} · <InlineUserText text={reasons ?? t('legal.unreadable')} />
              </Text>
            ))}
            <ApiForm
              path="/api/returns/{caseRef}/legal-hold"
              params={{ caseRef }}
              fields={reasonsField('reasons', t('legal.why'))}
              submit={t(isHeld ? 'legal.add' : 'legal.hold')}
              fixed={{ isHeld: true }}
            />
            {groundSeen !== undefined && (
              <ApiForm
                path="/api/returns/{caseRef}/legal-hold"
                params={{ caseRef }}
                fields={reasonsField('reasons', t('legal.why-over'))}
                submit={t('legal.release')}
                name="release"
                fixed={{ isHeld: false, groundSeen }}
              />
            )}
          </Stack>
        )}
      </Loaded>
    </TitledSection>
  );
}

function Erase({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('protection');
  const [holds, setHolds] = useState<readonly Hold[]>([]);
  const [isErased, setErased] = useState(false);
  return (
    <TitledSection id="erase" title={t('erase')}>
      <Text mb="xs">
        {t('reference.case', { number: caseNumberOf(caseRef) })}. {t('erase.explained')}
      </Text>
      {isErased ? (
        <Confirmation>{t('erase.done')}</Confirmation>
      ) : (
        <ApiForm
          path="/api/returns/{caseRef}/erasure"
          name="with person"
          params={{ caseRef }}
          fields={[
            { name: 'personRef', kind: 'line', label: t('erase.person'), hint: t('erase.person.explained'), isOptional: true },
            {
              name: 'despite',
              kind: 'choices',
              label: t('erase.despite'),
              options: optionsOf(holds, (hold) => t(`hold.${hold}`)),
              isOptional: true,
              isAsked: () => holds.length > 0,
            },
            ...reasonsField('reasons', t('erase.why')),
          ]}
          submit={t('erase')}
          onError={(error) => {
            if (slugOf(error) === 'file-held') setHolds(problemOf(error)?.['holds'] as Hold[]);
          }}
          onDone={() => setErased(true)}
        />
      )}
    </TitledSection>
  );
}

/** Handles a data subject's requests for access and erasure. */
export function Screen() {
  const { t } = useTranslation('protection');
  const [input, setInput] = useState(useSearchParams()[0].get('case') ?? '');
  const caseRef = input.trim().toLowerCase();
  const isReference = REFERENCE.test(caseRef);
  const otherError = caseRef.length >= 36 && !isReference ? t('reference.wrong') : undefined;
  return (
    <Page title={t('menu.one-person')}>
      <Text>{t('reference.first')}</Text>
      <TextInput
        label={t('reference')}
        description={t('reference.explained')}
        maw={420}
        value={input}
        error={/^r/.test(caseRef) && caseNumberDigits(caseRef) !== null ? t('reference.is-number') : otherError}
        onChange={({ currentTarget }) => setInput(currentTarget.value)}
      />
      {isReference && (
        <>
          <Text fw={600}>{t('reference.case', { number: caseNumberOf(caseRef) })}</Text>
          <Export key={`export ${caseRef}`} caseRef={caseRef} />
          <DisclosureCheck key={`check ${caseRef}`} caseRef={caseRef} />
          <LegalHold key={`hold ${caseRef}`} caseRef={caseRef} />
          <Erase key={`erase ${caseRef}`} caseRef={caseRef} />
        </>
      )}
    </Page>
  );
}
