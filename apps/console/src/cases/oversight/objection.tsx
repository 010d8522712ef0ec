import { Alert, Button, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import type { PlannedReturn } from '../case/planned-return.js';

/** An objection takes effect as soon as it is lodged (docs/concepts/decisions.md). */
export function Objection({ planned, onDone }: { readonly planned: PlannedReturn; readonly onDone: () => void }) {
  const { t } = useTranslation('oversight');
  const { caseRef, objections, state } = planned;
  const subject = state === 'refused' ? 'object.refusal' : 'object';
  const [isOpen, setOpen] = useState(false);
  const [lodged, setLodged] = useState<string>();
  // An objection that was retracted or dismissed no longer blocks the return.
  const isOver = objections.some(({ objectionId, stands }) => objectionId === lodged && !stands);
  return (
    <TitledSection id="objection" title={t(`${subject}.title`)}>
      {lodged !== undefined && !isOver && !isOpen ? (
        <Alert color="green" mb="xs">
          {t(`${subject}.done`)}
        </Alert>
      ) : (
        <Text mb="xs">{t(`${subject}.explained`)}</Text>
      )}
      {isOpen ? (
        <ApiForm
          path="/api/returns/{caseRef}/objections"
          params={{ caseRef }}
          fields={reasonsField('grounds', t('object.why'))}
          submit={t('object.do')}
          onDone={({ objectionId }) => {
            setLodged(objectionId);
            setOpen(false);
            onDone();
          }}
        />
      ) : (
        <Button variant="outline" onClick={() => setOpen(true)}>
          {t('object.do')}
        </Button>
      )}
    </TitledSection>
  );
}
