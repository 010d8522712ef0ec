import { Alert, Button } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { TextForm } from '../../shared/ui/text-form.js';

interface Props {
  readonly caseRef: string;
  readonly evidenceId: string;
  /** Names the document, for people who hear the page. */
  readonly name: string;
}

/** A monitor asks to see the document behind a record; the authority supplies a copy in which nobody can be recognised. */
export function CallForm({ caseRef, evidenceId, name }: Props) {
  const { t } = useTranslation('samples');
  const [isOpen, setOpen] = useState(false);
  const call = api.useMutation('post', '/api/returns/{caseRef}/document-calls');
  if (call.isSuccess)
    return (
      <Alert color="green" role="status">
        {t('called')}
      </Alert>
    );
  if (!isOpen)
    return (
      <Button size="compact-xs" variant="subtle" aria-label={`${t('call')}: ${name}`} onClick={() => setOpen(true)}>
        {t('call')}
      </Button>
    );
  return (
    <TextForm
      name={`call ${caseRef} ${evidenceId}`}
      label={t('call.why')}
      action={t('call')}
      minLength={10}
      send={(reasons) => call.mutateAsync({ params: { path: { caseRef } }, body: { evidenceId, reasons } })}
    />
  );
}
