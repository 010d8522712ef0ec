import { Alert, Anchor, Paper, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { isolated } from '../../shared/ui/format.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { Caution } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { dataOf, recordsOf } from '../referral/referral.js';
import type { SectionProps } from '../referral/referral.js';
import { LinkedTravel } from './linked-travel.js';

/** Shows on the overview whether a return is held, and the state of each linked return. */
export function ReturnNotices({ referral }: SectionProps) {
  const { referralId } = referral;
  const organisationName = useOrganisationName();
  const removals = recordsOf(referral, 'return-event')
    .map(dataOf)
    .filter((event) => event['returnEvent'] === 'removed');
  const { t } = useTranslation(['referral', 'referral-form']);
  const matches = api.useQuery('get', '/api/referrals/{referralId}/matches', { params: { path: { referralId } } });
  const items = matches.data?.items ?? [];
  const href = `/referrals/${referralId}/returns`;
  return (
    <>
      <QueryErrors queries={[matches]} />
      {items.some(({ holdsReturn }) => holdsReturn) && (
        <Caution title={t('held')}>
          <Anchor component={Link} href={href} underline="always">
            {t('held.open')}
          </Anchor>
        </Caution>
      )}
      {items.map(
        ({ matchId, caseNumber, travel, authority }) =>
          travel !== null && (
            <Paper key={matchId} withBorder p="md">
              <Anchor component={Link} href={href} fw={700}>
                {t('referral-form:travel.return', { number: isolated(caseNumber) })}
              </Anchor>
              <LinkedTravel travel={travel} />
              {removals.some((event) => event['matchId'] === matchId) && (
                <Alert color="red" role="note" title={t('referral-form:return.removed')}>
                  <Text size="sm">{t('referral-form:removed.next', { authority: isolated(organisationName(authority)) })}</Text>
                </Alert>
              )}
            </Paper>
          ),
      )}
    </>
  );
}
