import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'wouter';
import { NotFound } from '../../shared/app/not-found.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { SelectedCases } from '../officer/selected-cases.js';

const LINES = ['signature', 'answer', 'leaving', 'refused', 'unheard', 'overdue'] as const;

/** The list behind one line of the overview. */
export default function OverviewCases() {
  const { t } = useTranslation('dashboard');
  const accountName = useAccountName();
  const [search] = useSearchParams();
  const responsible = search.get('responsible');
  const line = LINES.find((each) => each === search.get('list'));
  if (line === undefined) return <NotFound />;
  return (
    <SelectedCases
      title={t(`overview.${line}`)}
      details={responsible === null ? [] : [responsible === 'nobody' ? t('overview.nobody') : accountName(responsible)]}
      selection={{ queue: line, ...(responsible !== null && { responsible }) }}
      back={{ href: '/overview', label: t('menu.overview') }}
    />
  );
}
