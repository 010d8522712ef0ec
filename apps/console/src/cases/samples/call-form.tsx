import { Alert, Button } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';

interface Props {
  readonly caseRef: string;
  readonly evidenceId: string;
  /** The document's name, for screen readers. */
  readonly name: string;
}

/** Lets a monitor request the document behind a record. The authority supplies an anonymised copy. */
export function CallForm({ caseRef, evidenceId, name }: Props) {
  const { t } = useTranslation('samples');
  const [isOpen, setOpen] = useState(false);
  const [isCalled, setCalled] = useState(false);
  if (isCalled)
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
    <ApiForm
      method="post"
      path="/api/returns/{caseRef}/document-calls"
      params={{ caseRef }}
      fields={reasonsField('reasons', t('call.why'), { min: 10 })}
      submit={t('call')}
      name={evidenceId}
      fixed={{ evidenceId }}
      onDone={() => setCalled(true)}
    />
  );
}
