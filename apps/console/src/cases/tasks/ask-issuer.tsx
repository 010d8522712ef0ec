import { Button, Group, Stack, Text, TextInput } from '@mantine/core';
import type { LinkedKind } from '@safeguard/vocabulary/evidence';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { TranslationSelect } from '../../shared/ui/translation-select.js';
import type { Language } from '../../shared/app/language.js';
import { useFacts } from '../../shared/facts/facts.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { EvidenceLinks } from '../case/evidence-links.js';
import { IssuingPartner } from '../case/issuing-partner.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { travellersOf } from '../travellers/who-travels.js';
import type { useSubjects } from './subjects.js';
import type { Part, TaskDocument } from './tasks.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly part: Part;
  readonly subjectOf: ReturnType<typeof useSubjects>;
}

interface FormProps extends Props {
  readonly issuerRole: NonNullable<TaskDocument['linkTo']>;
  readonly kinds: readonly LinkedKind[];
  readonly onEnd: () => void;
}

/** Returns the persons whom the issuer is asked about, if several people travel. */
function personsAsked({ planned, part: { questions } }: Props): readonly string[] {
  const everybody = travellersOf(planned);
  if (everybody.length < 2) return [];
  const isAsked = ({ personRef, role }: (typeof everybody)[number]): boolean =>
    questions.some(
      (question) =>
        question.about === 'everybody' || question.personRef === personRef || (question.about === 'principal' && role === 'principal'),
    );
  return everybody.filter((person) => questions.length === 0 || isAsked(person)).map(({ personRef }) => personRef);
}

function AskForm(props: FormProps) {
  const { planned, part, issuerRole, kinds, subjectOf, onEnd } = props;
  const { t, i18n } = useTranslation('case');
  const { caseRef } = planned;
  const initial: Readonly<Record<string, string>> = { language: i18n.language };
  const [draft, saveDraft, clearDraft] = useDraft(`ask ${caseRef} ${part.id}`, initial);
  const ask = api.useMutation('post', '/api/returns/{caseRef}/evidence-requests');
  const refs = personsAsked(props);
  const { email = '', dueOn = '', partnerId = '' } = draft;
  const close = (): void => {
    clearDraft();
    onEnd();
  };
  const send = (): void => {
    const persons = refs.map((personRef) => ({ personRef, label: draft[personRef] ?? '' }));
    const asked = { part: part.id, kinds: [...kinds], issuerRole, email, dueOn, language: draft['language'] as Language, persons };
    ask.mutate({ params: { path: { caseRef } }, body: { ...asked, ...(partnerId !== '' && { partnerId }) } }, { onSuccess: close });
  };
  const field = (name: string) => ({
    value: draft[name] ?? '',
    error: fieldError(ask.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm aria-label={t('ask.title')} error={ask.error} onSubmit={send}>
      <Stack maw={480}>
        <Text size="sm">{t('ask.explained')}</Text>
        <TextInput {...field('email')} label={t('ask.email')} type="email" required maxLength={254} autoComplete="off" autoFocus />
        {refs.map((personRef) => (
          <TextInput
            {...field(personRef)}
            key={personRef}
            label={t('ask.label')}
            description={`${subjectOf({ about: 'person', personRef }) ?? ''} ${t('ask.label-explained')}`}
            required
            minLength={2}
            maxLength={80}
            autoComplete="off"
          />
        ))}
        {issuerRole === 'partner' && (
          <IssuingPartner
            destination={planned.facts['destinationCountry']}
            partnerId={partnerId}
            onChange={(id) => saveDraft({ ...draft, partnerId: id })}
          />
        )}
        <TranslationSelect {...field('language')} label={t('ask.language')} />
        <TextInput {...field('dueOn')} label={t('ask.due')} type="date" data-date="dueOn" required />
        <Group>
          <Button type="submit" variant="default" loading={ask.isPending}>
            {t('ask.send')}
          </Button>
          <Button variant="subtle" onClick={close}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}

/** Sends the questions in one part of a task to the document's issuer, who answers and signs them through an evidence link. */
export function AskIssuer(props: Props) {
  const { t } = useTranslation('tasks');
  const { whoOf } = useFacts();
  const [isOpen, setOpen] = useState(false);
  const { document } = props.part;
  if (document?.linkTo == null || (document.optional && document.state === 'missing')) return null;
  const issuerRole = document.linkTo;
  const kinds = document.records.map(({ kind }) => kind as LinkedKind);
  return (
    <div>
      {isOpen ? (
        <AskForm {...props} issuerRole={issuerRole} kinds={kinds} onEnd={() => setOpen(false)} />
      ) : (
        <Button variant="default" onClick={() => setOpen(true)}>
          {t(`ask.${issuerRole}`, { defaultValue: t('ask.other', { who: whoOf(issuerRole) }) })}
        </Button>
      )}
      {kinds[0] !== undefined && <EvidenceLinks caseRef={props.planned.caseRef} kind={kinds[0]} />}
    </div>
  );
}
