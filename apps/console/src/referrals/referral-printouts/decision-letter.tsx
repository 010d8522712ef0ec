import { Anchor } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useParams, useSearchParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { Page } from '../../shared/ui/page.js';
import { Printout, Sheet } from './printout.js';
import type { SheetProps } from './printout.js';

function Letter({ language, isForPerson }: SheetProps) {
  const { referralId = '', recordId = '' } = useParams();
  const params = { path: { referralId, recordId }, query: { language } };
  const query = api.useQuery('get', '/api/referrals/{referralId}/decisions/{recordId}/letter', { params }, { gcTime: 0 });
  return <Sheet query={query} isForPerson={isForPerson} />;
}

export function Screen() {
  const { t } = useTranslation('referral-printouts');
  const { referralId = '' } = useParams();
  const [search] = useSearchParams();
  return (
    <Page title={t('letter')}>
      <Anchor component={Link} href={`/referrals/${referralId}/identification`} w="fit-content" className="not-on-paper">
        {t('letter.back')}
      </Anchor>
      <Printout spoken={search.get('language')}>{(sheet) => <Letter {...sheet} />}</Printout>
    </Page>
  );
}
