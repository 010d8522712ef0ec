import { Alert, Box, Button, Group, NativeSelect, Paper, Stack, Text, TextInput } from '@mantine/core';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { SideNote } from '../../shared/ui/notes.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { travellersOf, useTravellerLabel } from '../travellers/who-travels.js';
import { ExplainedIn, soleLanguageOf, spokenBy } from '../../shared/ui/explained-in.js';
import { useFormat } from '../../shared/ui/format.js';
import { DateTimeField, deviceTimeToInstant } from '../../shared/ui/date-time-field.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { isGuardian, speaksForPerson } from '../../shared/app/roles.js';
import { SuspensionWarning } from '../case/suspension-warning.js';

type Planned = components['schemas']['ReturnView'];
type Code = components['schemas']['ConsentDto']['code'];

const CODES = ['CN-01', 'CN-02', 'CN-03', 'CN-04', 'CN-13', 'CN-05', 'CN-06', 'CN-11', 'CN-12', 'CN-07'] as const satisfies readonly Code[];

/** Returns the latest consent statement for a person and purpose. Only the latest statement applies. */
function latestConsent({ consents }: Planned, personRef: string, code: Code): Planned['consents'][number] | undefined {
  return consents
    .filter((one) => one.personRef === personRef && one.code === code)
    .reduce<Planned['consents'][number] | undefined>((last, one) => (last === undefined || one.at >= last.at ? one : last), undefined);
}

const isValidConsent = (statement: ReturnType<typeof latestConsent>): boolean => statement?.given === true && statement.note === undefined;

/** Checks whether any traveller currently has a valid consent of this kind. */
export const hasConsent = (planned: Planned, code: Code): boolean =>
  planned.consents.some(({ personRef }) => isValidConsent(latestConsent(planned, personRef, code)));

const CONSENT_SOURCES = ['person', 'representative', 'guardian', 'counsellor'] as const;

/** The circumstances in which the person's statement is recorded. */
interface ConsentContext {
  /** The language in which the consent was explained. Empty until a language is chosen. */
  readonly language: string;
  readonly whose: (typeof CONSENT_SOURCES)[number];
  /** The reference of the document that records the statement. */
  readonly document: string;
}

/**
 * The fields shared by all consents recorded below them. An officer also states whose statement it is and where the signed consent is
 * filed.
 */
function useConsentContext(planned: Planned) {
  const { t } = useTranslation(['oversight', 'terms']);
  const me = useMe();
  const format = useFormat();
  const [context, setContext] = useState<ConsentContext>(() => ({
    language: soleLanguageOf(spokenBy(planned)),
    whose: 'person',
    document: '',
  }));
  const [hour, setHour] = useState('');
  const field = useRef<HTMLInputElement>(null);
  const isOfficer = !speaksForPerson(me);
  // For a child, a counsellor or lawyer records the guardian's consent. Counsellors are not shown who counts as a child.
  const asksSource = isOfficer || ((planned.facts['isChild'] !== 'no' || planned.persons.length > 1) && !isGuardian(me));
  const fields = (
    <Stack gap="xs" maw={420} mb="sm">
      <ExplainedIn value={context.language} choose={(language) => setContext({ ...context, language })} />
      <DateTimeField ref={field} label={t('consent.when')} description={t('consent.when-explained')} value={hour} onChange={setHour} />
      {asksSource && (
        <>
          <NativeSelect
            label={t('consent.whose')}
            value={context.whose}
            data={CONSENT_SOURCES.map((value) => ({ value, label: format.first(t(`terms:who.${value}`)) }))}
            onChange={({ currentTarget }) => setContext({ ...context, whose: currentTarget.value as ConsentContext['whose'] })}
          />
          <TextInput
            label={t('consent.document')}
            maxLength={200}
            value={context.document}
            onChange={({ currentTarget }) => setContext({ ...context, document: currentTarget.value })}
          />
        </>
      )}
    </Stack>
  );
  const { language, whose, document } = context;
  const statement = {
    hour,
    // A partly entered time reads as empty, which would mean now.
    isTimeComplete: () => field.current?.reportValidity() !== false,
    // Clears the time, so that it is not reused for the next consent.
    clearTime: () => setHour(''),
    ...(language === '' ? {} : { language }),
    ...(asksSource ? { whose } : {}),
    ...(document.trim() === '' ? {} : { document: document.trim() }),
  };
  return { fields, word: statement };
}

interface Props {
  readonly planned: Planned;
  readonly personRef: string;
  readonly code: Code;
  readonly word: ReturnType<typeof useConsentContext>['word'];
}

function Consent({ planned, personRef, code, word: { hour, isTimeComplete, clearTime, ...context } }: Props) {
  const { t } = useTranslation(['oversight', 'app', 'terms']);
  const [isHeldBack, setHeldBack] = useState(false);
  const format = useFormat();
  const record = api.useMutation('post', '/api/returns/{caseRef}/consents');
  const statement = latestConsent(planned, personRef, code);
  const { nameOf, answerOf } = useFacts();
  // Consent to the return itself is usually entered as a fact with its signed form, and then has no statement.
  const isPrincipal = travellersOf(planned).some((person) => person.personRef === personRef && person.role === 'principal');
  const status = code === 'CN-01' && isPrincipal ? planned.facts['consentStatus'] : undefined;
  const withoutStatement =
    typeof status === 'string' && status !== 'unknown' ? `${nameOf('consentStatus')}: ${answerOf(status)}` : t('consent.not-asked');
  const destination = planned.facts['destinationCountry'];
  // CN-03 (informing the destination's authorities) applies to one State, and must be given again for another.
  const readCountry = code === 'CN-03' && typeof destination === 'string' ? destination : undefined;
  const refusal = statement?.given === false ? statement : undefined;
  // Consent after a refusal needs a time. Otherwise a consent entered late would override a refusal that the person has made since.
  const lacksTime = refusal !== undefined && hour === '';
  const lacksLanguage = context.language === undefined;
  const consentedAt = record.isSuccess ? record.variables.body.happenedAt : undefined;
  const isSuperseded = refusal !== undefined && consentedAt !== undefined && Date.parse(consentedAt) <= Date.parse(refusal.at);
  const buttonProps = (given: boolean) => ({
    loading: record.isPending,
    'aria-label': `${t(given ? 'consent.give' : 'consent.withdraw')}: ${t(`terms:${code}`)}`,
    onClick: () => {
      // A consent counts only if it was understood. A refusal always counts and is dated now, because backdating could place it before a
      // consent.
      const isIncomplete = given && (lacksLanguage || lacksTime);
      setHeldBack(isIncomplete);
      if (isIncomplete || (given && !isTimeComplete())) return;
      const body = {
        personRef,
        code,
        given,
        ...(readCountry !== undefined && { readCountry }),
        ...context,
        ...(given && hour !== '' ? { happenedAt: deviceTimeToInstant(hour) } : {}),
      };
      record.mutate({ params: { path: { caseRef: planned.caseRef } }, body }, given ? { onSuccess: clearTime } : {});
    },
  });
  return (
    <Paper component="li" withBorder p="sm">
      <Group justify="space-between">
        <Stack gap={2} flex="1 1 16rem">
          <Text>{t(`terms:${code}`)}</Text>
          {readCountry !== undefined && <Text fw={600}>{format.country(readCountry)}</Text>}
          <SideNote>
            {statement === undefined
              ? withoutStatement
              : t(`consent.${statement.note ?? (statement.given ? 'given' : 'withdrawn')}`, { when: format.time(statement.at) })}
          </SideNote>
        </Stack>
        {/* Withdrawing a consent must be as easy as giving it. */}
        <Group gap="xs">
          {/* Always offered for CN-03. If the destination changes back, the earlier consent counts again but is missing from the facts. */}
          {(!isValidConsent(statement) || code === 'CN-03') && (
            <Button size="xs" variant="default" {...buttonProps(true)}>
              {t('consent.give')}
            </Button>
          )}
          {/* Offered even after a refusal, because a consent dated between the two refusals may still be entered. */}
          <Button size="xs" variant="default" {...buttonProps(false)}>
            {t('consent.withdraw')}
          </Button>
        </Group>
      </Group>
      {isHeldBack && (lacksLanguage || lacksTime) && (
        <Text size="sm" c="red" role="alert">
          {t(lacksLanguage ? 'app:explained-in.missing' : 'consent.when-missing')}
        </Text>
      )}
      {isSuperseded && (
        <Alert color="yellow" mt="xs">
          {t('consent.overtaken')}
        </Alert>
      )}
      {record.data?.wordsLost === true && (
        <Alert color="yellow" mt="xs">
          {t('consent.words-lost')}
        </Alert>
      )}
      {record.error !== null && <ProblemNotice error={record.error} isWrite />}
    </Paper>
  );
}

const AS_LIST = { component: 'ul', gap: 'xs', p: 0, m: 0, style: { listStyle: 'none' } } as const;

/** Records one consent of the principal. Shown next to a step that is waiting for that consent. */
export function SingleConsent({ planned, code }: Pick<Props, 'planned' | 'code'>) {
  const { fields, word: statement } = useConsentContext(planned);
  const principal = travellersOf(planned).find(({ role }) => role === 'principal');
  if (principal === undefined) return null;
  return (
    <Box maw={640}>
      {fields}
      <Stack {...AS_LIST}>
        <Consent planned={planned} personRef={principal.personRef} code={code} word={statement} />
      </Stack>
    </Box>
  );
}

/** Lists the person's consents by purpose, and lets the user record changes. */
export function Consents({ planned }: { readonly planned: Planned }) {
  const { t } = useTranslation('oversight');
  const { fields, word: statement } = useConsentContext(planned);
  const people = travellersOf(planned);
  const travellerLabel = useTravellerLabel(people);
  return (
    <TitledSection id="consents" title={t('consents')}>
      <Text mb="xs">{t('consents.explained')}</Text>
      {fields}
      <SuspensionWarning planned={planned} certainty="may" />
      {people.map((person) => (
        <Stack key={person.personRef} {...AS_LIST}>
          {people.length > 1 && <Text component="li">{travellerLabel(person)}</Text>}
          {CODES.map((code) => (
            <Consent key={code} planned={planned} personRef={person.personRef} code={code} word={statement} />
          ))}
        </Stack>
      ))}
    </TitledSection>
  );
}

/**
 * Collapsed by default, because the authority's page is long. The authority needs these consents to contact the country of origin, and may
 * be the first to hear a refusal.
 */
export function ConsentsOnDemand({ planned }: { readonly planned: Planned }) {
  const { t } = useTranslation('oversight');
  const [isOpen, setOpen] = useState(false);
  if (isOpen) return <Consents planned={planned} />;
  return (
    <Button variant="default" w="fit-content" onClick={() => setOpen(true)}>
      {t('consents')}
    </Button>
  );
}
