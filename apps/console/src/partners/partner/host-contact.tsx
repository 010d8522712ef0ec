import { Alert, Button, Stack } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { PersonDetails } from '../../cases/oversight/person-details.js';
import { api } from '../../shared/api/client.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';

interface Props {
  readonly assistanceId: string;
}

function Contact({ assistanceId }: Props) {
  const found = api.useQuery('get', '/api/assistance/{assistanceId}/contact', { params: { path: { assistanceId } } }, { gcTime: 0 });
  const { t } = useTranslation('answer');
  return (
    <Loaded query={found}>
      {({ person, isContactWithheld }) => (
        <>
          {isContactWithheld === true && <Alert color="red">{t('host.contact-withheld')}</Alert>}
          <PersonDetails known={person} />
        </>
      )}
    </Loaded>
  );
}

/** Name and contact of a person assisted in the host country. They are fetched on request, because each access is logged. */
export default function HostContact({ assistanceId }: Props) {
  const { t } = useTranslation('answer');
  const [isOpen, setOpen] = useState(false);
  return (
    <Stack component="section" aria-label={t('host.contact')} gap={4}>
      {isOpen ? (
        <Contact assistanceId={assistanceId} />
      ) : (
        <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
          {t('host.contact-open')}
        </Button>
      )}
      <SideNote size="xs">{t('host.contact-explained')}</SideNote>
    </Stack>
  );
}
