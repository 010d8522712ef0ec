import { Button, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { TextForm } from '../../shared/ui/text-form.js';

type Planned = components['schemas']['ReturnView'];

const WHILE: readonly Planned['state'][] = [
  'under-review',
  'awaiting-support',
  'blocked',
  'ready-for-decision',
  'approved',
  'suspended',
  'refused',
];

/** The person no longer wants to return: said by whoever stands by them, and the plan is over. */
export function WithdrawalStatement({ planned: { caseRef, revision, state } }: { readonly planned: Planned }) {
  const { t } = useTranslation('oversight');
  const [isOpen, setOpen] = useState(false);
  const withdraw = api.useMutation('post', '/api/returns/{caseRef}/withdrawal');
  if (!WHILE.includes(state)) return null;
  return (
    <section aria-labelledby="own-word">
      <Title order={2} id="own-word" mb="xs">
        {t('withdraw.title')}
      </Title>
      <Text mb="xs">{t('withdraw.explained')}</Text>
      {isOpen ? (
        <TextForm
          name={`withdrawal ${caseRef}`}
          label={t('withdraw.why')}
          action={t('withdraw')}
          send={(reasons) =>
            withdraw.mutateAsync({
              params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
              body: { by: 'person', reasons },
            })
          }
        />
      ) : (
        <Button variant="outline" onClick={() => setOpen(true)}>
          {t('withdraw')}
        </Button>
      )}
    </section>
  );
}
