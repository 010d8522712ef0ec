import { Button } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Calls } from './calls.js';

/** Lists the requested documents above the worklist, because most requests concern cases that officers no longer open. */
export default function RequestedDocuments() {
  const { t } = useTranslation('samples');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button variant="light" w="fit-content" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t('wanted')}
      </Button>
      {isOpen && <Calls title={t('wanted')} />}
    </>
  );
}
