import { Button, Group, NativeSelect, Stack, Text, TextInput } from '@mantine/core';
import { EVIDENCE_ISSUERS, LINKED_KINDS, LINKED_ROLES } from '@safeguard/vocabulary/evidence';
import type { LinkedKind, LinkedRole } from '@safeguard/vocabulary/evidence';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { LANGUAGES } from '../../shared/app/language.js';
import type { Language } from '../../shared/app/language.js';
import { useFacts } from '../../shared/facts/facts.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { personsOf, PersonPicker } from '../travellers/person-picker.js';
import { companionsOf } from '../travellers/who-travels.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { EvidenceLinks } from './evidence-links.js';
import { IssuingPartner } from './issuing-partner.js';
import type { PlannedReturn } from './planned-return.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly kind: string;
}

const isAskedByLink = (kind: string): kind is LinkedKind => LINKED_KINDS.includes(kind as LinkedKind);

/** Asks whoever issues a document to fill it in and sign it. The link goes to them and is shown to nobody else. */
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
  const [typed, keep, forget] = useKept(`ask ${caseRef} ${kind}`, initial);
  const ask = api.useMutation('post', '/api/returns/{caseRef}/evidence-requests');
  const send = async (): Promise<void> => {
    const { whom, label, partnerId, ...asked } = typed;
    const persons = personsOf(whom).map((personRef) => ({ personRef, label }));
    const partner = asked.issuerRole === 'partner' && partnerId !== '' ? { partnerId } : {};
    await ask.mutateAsync({
      params: { path: { caseRef } },
      body: { kinds: [kind], ...asked, ...partner, ...(persons.length === 0 ? {} : { persons }) },
    });
    forget();
  };
  const field = (name: keyof typeof initial) => ({
    value: typed[name],
    error: fieldError(ask.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <form
      aria-label={t('ask.title')}
      onSubmit={(event) => {
        event.preventDefault();
        send().catch(() => undefined); // shown below
      }}
    >
      <Stack>
        {/* Where nobody is named, what they certify counts for everybody who travels. */}
        <PersonPicker planned={planned} value={typed.whom} onChange={(whom) => keep({ ...typed, whom })} isOne />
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
        {typed.issuerRole === 'partner' && (
          <IssuingPartner
            destination={planned.facts['destinationCountry']}
            partnerId={typed.partnerId}
            error={field('partnerId').error}
            onChange={(partnerId) => keep({ ...typed, partnerId })}
          />
        )}
        <TextInput {...field('email')} label={t('ask.email')} type="email" required maxLength={254} autoComplete="off" />
        <NativeSelect
          {...field('language')}
          label={t('ask.language')}
          data={Object.entries(LANGUAGES).map(([value, label]) => ({ value, label }))}
        />
        <TextInput {...field('dueOn')} label={t('ask.due')} type="date" required />
        {ask.error !== null && <ProblemNotice error={ask.error} isWrite />}
        <Group>
          <Button type="submit" variant="default" loading={ask.isPending}>
            {t('ask.send')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
