import { useTranslation } from 'react-i18next';
import { useLocation } from 'wouter';
import { api } from '../../../shared/api/client.js';
import { Page } from '../../../shared/ui/page.js';
import { ReturnForm } from './return-form.js';
import { bodyOf, EMPTY } from './typed-return.js';

/** A planned return begins here: registered at once, or kept as a draft to go on with. */
export function Screen() {
  const { t } = useTranslation('officer');
  const [, go] = useLocation();
  const register = api.useMutation('post', '/api/returns');
  const send = async (body: Parameters<typeof register.mutateAsync>[0]['body']): Promise<void> => {
    const { caseRef } = await register.mutateAsync({ body });
    go(`/returns/${caseRef}`);
  };
  return (
    <Page title={t('menu.register')}>
      <ReturnForm
        name="new return"
        initial={EMPTY}
        error={register.error}
        isSending={register.isPending}
        register={(typed) => send({ ...bodyOf(typed), draft: false })}
        keep={(typed) => send({ ...bodyOf(typed), draft: true })}
      />
    </Page>
  );
}
