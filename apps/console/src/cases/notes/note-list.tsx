import { Paper, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { UserText } from '../../shared/ui/user-text.js';

export type Note = components['schemas']['CaseNoteView'];

export function NoteList({ notes }: { readonly notes: readonly Note[] }) {
  const { t } = useTranslation('notes');
  const format = useFormat();
  const accountName = useAccountName();
  const organisationName = useOrganisationName();
  const own = useMe().organisation;
  if (notes.length === 0) return <Text c="dimmed">{t('none')}</Text>;
  return notes.map(({ noteId, kind, happenedOn, writtenBy, organisation = own, text }) => (
    <Paper key={noteId} withBorder p="sm">
      <SideNote>
        {[format.day(happenedOn), t(`kind.${kind}`), organisation === own ? accountName(writtenBy) : organisationName(organisation)].join(
          ' · ',
        )}
      </SideNote>
      <UserText text={text ?? t('unreadable')} />
    </Paper>
  ));
}
