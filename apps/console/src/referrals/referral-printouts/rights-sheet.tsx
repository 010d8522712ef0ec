import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { Page } from '../../shared/ui/page.js';
import { Printout, Sheet } from './printout.js';
import type { SheetProps } from './printout.js';

function RightsSheet({ language, isForPerson }: SheetProps) {
  const query = api.useQuery('get', '/api/referral-languages/rights-sheet', { params: { query: { language } } });
  return <Sheet query={query} isForPerson={isForPerson} />;
}

export function Screen() {
  const { t } = useTranslation('referral-printouts');
  const [search] = useSearchParams();
  return (
    <Page title={t('rights-sheet')}>
      <Printout spoken={search.get('language')}>{(sheet) => <RightsSheet {...sheet} />}</Printout>
    </Page>
  );
}
