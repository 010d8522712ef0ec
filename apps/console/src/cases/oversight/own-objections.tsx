import { Paper, Stack } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { SideNote } from '../../shared/ui/notes.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useFormat } from '../../shared/ui/format.js';
import { UserText } from '../../shared/ui/user-text.js';
import { RetractAction } from './retraction.js';

/** Lists the active objections of the user's own side, which only that side can retract. */
export function OwnObjections({ planned: { caseRef, objections } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case', 'oversight']);
  const format = useFormat();
  const own = objections.flatMap(({ ownActId, stands, ...objection }) =>
    ownActId !== null && stands ? [{ actId: ownActId, ...objection }] : [],
  );
  if (own.length === 0) return null;
  return (
    <TitledSection id="own-objections" title={t('objection.title')}>
      <Stack>
        {own.map(({ actId, lodgedAt, grounds, outcome }) => (
          <Paper key={actId} withBorder p="sm">
            <Stack gap="xs">
              <SideNote>
                {format.time(lodgedAt)} · {t(`objection.${outcome ?? 'open'}`)}
              </SideNote>
              <UserText text={grounds ?? t('stop.unreadable')} {...(grounds === null && { fw: 700 })} />
              <RetractAction
                caseRef={caseRef}
                actId={actId}
                action={t('oversight:object.take-back')}
                explained={t('oversight:object.take-back-explained')}
              />
            </Stack>
          </Paper>
        ))}
      </Stack>
    </TitledSection>
  );
}
