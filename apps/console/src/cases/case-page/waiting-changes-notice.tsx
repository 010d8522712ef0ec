import { Anchor } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { Caution } from '../../shared/ui/notes.js';
import type { PlannedReturn } from '../case/planned-return.js';

/** Changes to a case in one of these states cannot be decided. */
const ENDED: readonly PlannedReturn['state'][] = ['refused', 'withdrawn', 'closed'];

/** Warns the user that the authority's register has changes to this case that await a decision. */
export function WaitingChangesNotice({ planned: { caseRef, state, hasWaitingChanges } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case-page');
  if (!hasWaitingChanges || ENDED.includes(state)) return null;
  return (
    <Caution title={t('register-changes')}>
      <Anchor component={Link} href={`/imports/changes?case=${caseRef}`} c="inherit" underline="always">
        {t('register-changes.review')}
      </Anchor>
    </Caution>
  );
}
