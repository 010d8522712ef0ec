import { Anchor, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { useCase } from '../../cases/case-page/case-frame.js';
import type { PlannedReturn } from '../../cases/case/planned-return.js';
import { travellersOf, factsOfPrincipal } from '../../cases/travellers/who-travels.js';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { isolated } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { toFormShape } from './form-body.js';
import type { FormBody } from './form-body.js';
import { Receipt } from './receipt.js';
import type { ReceiptOfReferral } from './receipt.js';
import { ReferralForm } from './referral-form.js';

/** Prefills the form with what the return records about its principal, so that the officer need not enter it again. */
function knownFrom(planned: PlannedReturn, persons: readonly Record<string, unknown>[]): object {
  const principal = travellersOf(planned).find(({ role }) => role === 'principal');
  const identity = persons.find(({ personRef }) => personRef === principal?.personRef)?.['identity'];
  const facts = Object.fromEntries(Object.entries(factsOfPrincipal(planned)).filter(([, value]) => value !== 'unknown'));
  const ageGroup = { yes: 'child', no: 'adult' }[String(facts['isChild'])];
  return toFormShape({
    identity: identity as components['schemas']['ReferralIdentityBody'] | undefined,
    ageGroup: facts['ageInDoubt'] === 'yes' ? 'in-doubt' : ageGroup,
    gender: facts['gender'],
    nationalities: facts['nationalities'],
    language: (facts['languages'] as readonly string[] | undefined)?.[0],
    exploitationTypes: facts['exploitationTypes'],
    places: facts['traffickingPlaces'],
    urgency: [...(planned.state === 'refused' ? [] : ['removal-planned']), ...(facts['detained'] === 'yes' ? ['detained'] : [])],
  });
}

/** Lets an officer refer the principal of their own return. */
export function Screen() {
  const { t } = useTranslation(['referral-form', 'matches']);
  const { caseRef = '' } = useParams();
  const params = { path: { caseRef } };
  const [receipt, setReceipt] = useState<ReceiptOfReferral>();
  const planned = useCase(caseRef);
  const refer = api.useMutation('post', '/api/returns/{caseRef}/referral');
  const identity = api.useQuery(
    'get',
    '/api/returns/{caseRef}/identity',
    { params: { ...params, query: { purpose: 'safeguard-review' } } },
    { gcTime: 0, enabled: !refer.isPending && receipt === undefined },
  );
  const submit = async (body: FormBody): Promise<void> => setReceipt(await refer.mutateAsync({ params, body }));
  return (
    <Page key={receipt?.submittedAt} title={t(receipt === undefined ? 'title' : 'receipt')}>
      <Anchor component={Link} href={`/returns/${caseRef}`} w="fit-content">
        {t('matches:back', { number: isolated(caseNumberOf(caseRef)) })}
      </Anchor>
      {receipt === undefined ? (
        <Loaded query={planned}>
          {(found) => (
            <Loaded query={identity}>
              {({ persons }) => (
                <>
                  <Text maw={672}>{t('from-return')}</Text>
                  <ReferralForm name={`referral form ${caseRef}`} known={knownFrom(found, persons)} submit={submit} />
                </>
              )}
            </Loaded>
          )}
        </Loaded>
      ) : (
        <Receipt receipt={receipt} />
      )}
    </Page>
  );
}
