import { Button, Group, NativeSelect, Stack, Text, TextInput } from '@mantine/core';
import { EVIDENCE_ISSUERS, LINKED_KINDS, LINKED_ROLES } from '@safeguard/vocabulary/evidence';
import type { LinkedKind, LinkedRole } from '@safeguard/vocabulary/evidence';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { TranslationSelect } from '../../shared/ui/translation-select.js';
import type { Language } from '../../shared/app/language.js';
import { useFacts } from '../../shared/facts/facts.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { personsOf, PersonPicker } from '../travellers/person-picker.js';
import { companionsOf } from '../travellers/who-travels.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { EvidenceLinks } from './evidence-links.js';
import { IssuingPartner } from './issuing-partner.js';
import type { PlannedReturn } from './planned-return.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly kind: string;
}

const isAskedByLink = (kind: string): kind is LinkedKind => LINKED_KINDS.includes(kind as LinkedKind);

/** Asks a document's issuer to complete and sign it. The link is sent only to the issuer and is never displayed. */
export function AskByLink({ planned, kind }: Props) {
  const { t } = useTranslation('case');
  if (!isAskedByLink(kind)) return null;
  return (
    <Stack gap="xs" maw={480}>
      <Text fw={600}>{t('ask.title')}</Text>
      <Text size="sm">{t('ask.explained')}</Text>
      <EvidenceLinks caseRef={planned.caseRef} kind={kind} />
      <AskForm planned={planned} kind={kind} />
    </Stack>
  );
}

interface FormProps {
  readonly planned: PlannedReturn;
  readonly kind: LinkedKind;
}

function AskForm({ planned, kind }: FormProps) {
  const { t, i18n } = useTranslation('case');
  const { whoOf } = useFacts();
  const issuers = LINKED_ROLES.filter((role) => EVIDENCE_ISSUERS[kind].includes(role));
  const { caseRef } = planned;
  const initial = {
    whom: '',
    label: '',
    issuerRole: issuers[0] as LinkedRole,
    partnerId: '',
    email: '',
    language: i18n.language as Language,
    dueOn: '',
  };
  const [draft, saveDraft, clearDraft] = useDraft(`ask ${caseRef} ${kind}`, initial);
  const ask = api.useMutation('post', '/api/returns/{caseRef}/evidence-requests');
  const send = async (): Promise<void> => {
    const { whom, label, partnerId, ...asked } = draft;
    const persons = personsOf(whom).map((personRef) => ({ personRef, label }));
    const partner = asked.issuerRole === 'partner' && partnerId !== '' ? { partnerId } : {};
    await ask.mutateAsync({
      params: { path: { caseRef } },
      body: { kinds: [kind], ...asked, ...partner, ...(persons.length === 0 ? {} : { persons }) },
    });
    clearDraft();
  };
  const field = (name: keyof typeof initial) => ({
    value: draft[name],
    error: fieldError(ask.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm aria-label={t('ask.title')} error={ask.error} onSubmit={() => void send().catch(() => undefined)}>
      <Stack>
        {/* If no person is named, the document counts for all travellers. */}
        <PersonPicker planned={planned} value={draft.whom} onChange={(whom) => saveDraft({ ...draft, whom })} isOne />
        {companionsOf(planned).length > 0 && (
          <TextInput
            {...field('label')}
            label={t('ask.label')}
            description={t('ask.label-explained')}
            required
            minLength={2}
            maxLength={80}
            autoComplete="off"
          />
        )}
        <NativeSelect {...field('issuerRole')} label={t('ask.issuer')} data={issuers.map((value) => ({ value, label: whoOf(value) }))} />
        {draft.issuerRole === 'partner' && (
          <IssuingPartner
            destination={planned.facts['destinationCountry']}
            partnerId={draft.partnerId}
            error={field('partnerId').error}
            onChange={(partnerId) => saveDraft({ ...draft, partnerId })}
          />
        )}
        <TextInput {...field('email')} label={t('ask.email')} type="email" required maxLength={254} autoComplete="off" />
        <TranslationSelect {...field('language')} label={t('ask.language')} />
        <TextInput {...field('dueOn')} label={t('ask.due')} type="date" data-date="dueOn" required />
        <Group>
          <Button type="submit" variant="default" loading={ask.isPending}>
            {t('ask.send')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
