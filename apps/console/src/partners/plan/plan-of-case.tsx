import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Redirect, useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { Loading } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { OwnPlan } from './own-plan.js';

/** Redirects to the plan on the support request's page. If the request has ended, shows the plan by itself. */
export function Screen() {
  const { t } = useTranslation('partner');
  const { caseRef = '' } = useParams();
  const found = api.useQuery('get', '/api/support-requests', { params: { query: { caseRef } } }, { retry: false });
  const [request] = found.data?.items ?? [];
  if (request !== undefined) return <Redirect to={`/requests/${request.supportRequestId}#plan`} replace />;
  return (
    <Page title={t('case', { reference: caseNumberOf(caseRef) })}>{found.isLoading ? <Loading /> : <OwnPlan caseRef={caseRef} />}</Page>
  );
}
