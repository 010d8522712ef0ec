import { Alert, Button, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { TextForm } from '../../shared/ui/text-form.js';

/** An objection stands from the moment it is lodged (docs/concepts/decisions.md). */
export function Objection({ planned: { caseRef, objections }, onDone }: { readonly planned: PlannedReturn; readonly onDone: () => void }) {
  const { t } = useTranslation('oversight');
  const [isOpen, setOpen] = useState(false);
  const lodge = api.useMutation('post', '/api/returns/{caseRef}/objections');
  // Once it is taken back or dismissed it blocks nothing.
  const isOver = objections.some(({ objectionId, stands }) => objectionId === lodge.data?.objectionId && !stands);
  return (
    <section aria-labelledby="objection">
      <Title order={2} id="objection" mb="xs">
        {t('object.title')}
      </Title>
      {lodge.isSuccess && !isOver && !isOpen ? (
        <Alert color="green" mb="xs">
          {t('object.done')}
        </Alert>
      ) : (
        <Text mb="xs">{t('object.explained')}</Text>
      )}
      {isOpen ? (
        <TextForm
          name={`objection ${caseRef}`}
          label={t('object.why')}
          action={t('object.do')}
          pointer="#/grounds"
          send={(grounds) => lodge.mutateAsync({ params: { path: { caseRef } }, body: { grounds } })}
          onDone={() => {
            setOpen(false);
            onDone();
          }}
        />
      ) : (
        <Button variant="outline" onClick={() => setOpen(true)}>
          {t('object.do')}
        </Button>
      )}
    </section>
  );
}
