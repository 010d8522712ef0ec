import { useTranslation } from 'react-i18next';
import { useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { FieldValues } from '../record-form/field-values.js';
import { toFormShape } from './form-body.js';
import type { FormBody } from './form-body.js';
import { useFormSections } from './form-fields.js';
import { Receipt } from './receipt.js';
import { ScreeningAnswers } from './screening-answers.js';

export function SubmittedForm({ form }: { readonly form: Partial<FormBody> }) {
  const { encounter, person, situation, rights, more, screening } = useFormSections(form);
  const data = toFormShape({ ...form, consent: form.consent === 'child' ? undefined : form.consent });
  return (
    <FieldValues fields={[...encounter, ...person, ...situation, ...rights, ...more]} data={data}>
      <ScreeningAnswers screening={screening} data={data} />
    </FieldValues>
  );
}

/** Shows the referrer their own form and its receipt. They see nothing of what happens to the referral afterwards. */
export function Screen() {
  const { t } = useTranslation('referral-form');
  const { referralId = '' } = useParams();
  const found = api.useQuery('get', '/api/referral-receipts/{referralId}', { params: { path: { referralId } } }, { gcTime: 0 });
  return (
    <Page title={t('receipt')}>
      <Loaded query={found}>
        {(submitted) => (
          <>
            <Receipt receipt={submitted} />
            <SubmittedForm form={submitted.form} />
          </>
        )}
      </Loaded>
    </Page>
  );
}
