import { Button, Checkbox, SimpleGrid, Stack, Text } from '@mantine/core';
import { EVIDENCE_ISSUERS } from '@safeguard/vocabulary/evidence';
import { FACTS } from '@safeguard/vocabulary/facts';
import { RECURRING_FACTS, WARNINGS } from '@safeguard/vocabulary/warnings';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { TextList } from '../../shared/ui/text-list.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { AddDocument } from '../case/add-document.js';
import { SuspensionWarning } from '../case/suspension-warning.js';
import { ASKABLE_FACTS, FactField } from '../case/fact-field.js';
import type { FactName, Facts } from '../case/fact-field.js';
import { RecurringRisk } from '../case/recurring-risk.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { ChangedMeanwhile, useReadRevision } from '../case/read-revision.js';
import { DisclosureFields, RecordedFacts } from '../case/recorded-facts.js';
import {
  companionsOf,
  travellersOf,
  factsOfPrincipal,
  WORST_CASE_FACTS,
  INDIVIDUAL_FACTS,
  useTravellerLabel,
} from '../travellers/who-travels.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { mergeFacts } from '../../shared/ui/merge-edits.js';
import { findingAuthorsOf, ownIssuersOf } from '../../shared/app/evidence-roles.js';
import { UnknownAnswer } from './unknown-answer.js';

interface FindingsDraft {
  readonly facts: Facts;
  /** Facts that were asked about but could not be established. Any earlier input is kept, in case the user unticks this. */
  readonly inVain: readonly string[];
  readonly again?: readonly FactName[];
}
const EMPTY_DRAFT: FindingsDraft = { facts: {}, inVain: [] };

/**
 * Checks whether a fact is still open, since another user may have established it meanwhile. A fact that is asked of every traveller cannot
 * be marked unknown for only the principal.
 */
const isOpen = (fact: string, planned: PlannedReturn): boolean =>
  !(fact in planned.facts) && !(WORST_CASE_FACTS.includes(fact) && companionsOf(planned).length > 0);

/** Holds the user's unsent findings. */
function useFindings(planned: PlannedReturn) {
  const facts = factsOfPrincipal(planned);
  const [{ facts: storedFacts, inVain, again = [], was }, storeDraft, forget, sendsDraft] = useDraft(`findings ${planned.caseRef}`, {
    ...EMPTY_DRAFT,
    was: facts,
  });
  const draftFacts = mergeFacts(was, storedFacts, facts);
  const saveDraft = (next: FindingsDraft): void => storeDraft({ again, ...next, was: facts });
  const isUnknown = (fact: string): boolean => inVain.includes(fact);
  return {
    saidOf: (fact: string): unknown => (isUnknown(fact) ? undefined : draftFacts[fact]) ?? facts[fact] ?? 'unknown',
    say: (enteredFacts: Facts): void =>
      saveDraft({ facts: { ...draftFacts, ...enteredFacts }, inVain: inVain.filter((fact) => !(fact in enteredFacts)) }),
    isUnknown,
    setUnknown: (fact: string, isTicked: boolean): void =>
      saveDraft({ facts: draftFacts, inVain: isTicked ? [...inVain, fact] : inVain.filter((each) => each !== fact) }),
    again,
    setRecurring: (ticked: readonly FactName[]): void => saveDraft({ facts: draftFacts, inVain, again: ticked }),
    found: {
      facts: Object.fromEntries(Object.entries(draftFacts).filter(([fact]) => !isUnknown(fact))),
      asked: inVain.filter((fact) => isOpen(fact, planned)),
      ...(again.length === 0 ? {} : { happenedAgain: [...again] }),
    },
    forget,
    sendsDraft,
  };
}

/**
 * Shows the companions' facts, which this form does not change. The return is assessed by the most vulnerable traveller, who may not be the
 * principal.
 */
function CompanionFacts({ planned, theirs }: { readonly planned: PlannedReturn; readonly theirs: readonly string[] }) {
  const { t } = useTranslation('oversight');
  const { nameOf, answerOf } = useFacts();
  const travellerLabel = useTravellerLabel(travellersOf(planned));
  const others = companionsOf(planned);
  const asked = INDIVIDUAL_FACTS.filter((fact) => theirs.includes(fact));
  if (others.length === 0 || asked.length === 0) return null;
  return (
    <div>
      <Text size="sm">{t('findings.others')}</Text>
      <TextList
        size="sm"
        items={others.map((other) =>
          [travellerLabel(other), ...asked.map((fact) => `${nameOf(fact)}: ${answerOf(other[fact] ?? 'unknown', fact)}`)].join(' · '),
        )}
      />
    </div>
  );
}

function FindingsForm({
  planned,
  authors,
  onDone,
}: {
  readonly planned: PlannedReturn;
  readonly authors: readonly string[];
  readonly onDone: () => void;
}) {
  const { t } = useTranslation('oversight');
  const { nameOf } = useFacts();
  const { caseRef, revision } = planned;
  const facts = factsOfPrincipal(planned);
  const { found, forget, sendsDraft, isUnknown, setUnknown, again, setRecurring, ...enteredFacts } = useFindings(planned);
  const revise = api.useMutation('patch', '/api/returns/{caseRef}', sendsDraft);
  const theirs = ASKABLE_FACTS.filter((fact) => (FACTS[fact].by as readonly string[]).some((author) => authors.includes(author)));
  const inVain = [...found.asked, ...planned.asked.map(({ fact }) => fact)];
  const unknownCheckbox = (fact: FactName) =>
    isOpen(fact, planned) && <UnknownAnswer planned={planned} fact={fact} isUnknown={isUnknown} setUnknown={setUnknown} />;
  const isWarning = (fact: FactName): boolean => WARNINGS.get(fact)?.includes(facts[fact] as string) === true;
  // Lets an external user confirm a risk. An officer may retract a risk that an officer recorded, but a confirmed risk remains until there
  // is a newer document.
  const confirmRiskCheckbox = (fact: FactName) =>
    isWarning(fact) && (
      <Checkbox
        size="sm"
        label={t('findings.so-too')}
        aria-label={`${t('findings.so-too')}: ${nameOf(fact)}`}
        checked={found.facts[fact] === facts[fact]}
        onChange={({ currentTarget }) => enteredFacts.say({ [fact]: currentTarget.checked ? (facts[fact] as string) : undefined })}
      />
    );
  const save = async (): Promise<void> => {
    await revise.mutateAsync({ params: { path: { caseRef }, version: revision }, body: found });
    forget();
    onDone();
  };
  return (
    <CheckedForm
      error={revise.error}
      aria-labelledby="findings"
      onSubmit={() => {
        save().catch(() => undefined); // The error summary shows the failure.
      }}
    >
      <Stack>
        {theirs.some((fact) => isWarning(fact) && !RECURRING_FACTS.includes(fact)) && <Text fw={600}>{t('findings.again')}</Text>}
        <SimpleGrid cols={{ base: 1, sm: 2 }}>
          <RecordedFacts
            // Facts that could not be established stay visible, because they may still become known.
            known={{ ...Object.fromEntries(inVain.map((fact) => [fact, 'unknown'])), ...facts }}
            theirs={theirs}
            besides={(fact) => (
              <>
                {unknownCheckbox(fact) || confirmRiskCheckbox(fact)}
                <RecurringRisk planned={planned} fact={fact} saidOf={enteredFacts.saidOf} again={again} setRecurring={setRecurring} />
              </>
            )}
            error={revise.error}
            {...enteredFacts}
          />
        </SimpleGrid>
        <CompanionFacts planned={planned} theirs={theirs} />
        {theirs.includes('traffickingPlaces') && (
          <Stack gap={4}>
            <FactField fact="traffickingPlaces" {...enteredFacts} />
            {unknownCheckbox('traffickingPlaces')}
          </Stack>
        )}
        {authors.includes('person') && <DisclosureFields {...enteredFacts} />}
        <SuspensionWarning planned={planned} />
        <Button type="submit" w="fit-content" loading={revise.isPending}>
          {t('findings.save')}
        </Button>
      </Stack>
    </CheckedForm>
  );
}

/** Lets a counsellor, lawyer or guardian record the findings that only they may state. */
export default function Findings({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('oversight');
  const me = useMe();
  const [isOpen, setOpen] = useState(false);
  const { read, readOn } = useReadRevision(planned);
  const authors = findingAuthorsOf(me);
  const issuers = [...ownIssuersOf(me), ...authors];
  const kinds = Object.entries(EVIDENCE_ISSUERS).flatMap(([kind, by]) => (by.some((issuer) => issuers.includes(issuer)) ? [kind] : []));
  return (
    <TitledSection id="findings" title={t('findings')}>
      <Stack>
        <Text>{t('findings.explained')}</Text>
        {planned.revision > read && <ChangedMeanwhile planned={planned} read={read} readOn={readOn} />}
        <AddDocument planned={planned} kinds={kinds} />
        {isOpen ? (
          <FindingsForm planned={{ ...planned, revision: read }} authors={authors} onDone={() => setOpen(false)} />
        ) : (
          <Button variant="default" w="fit-content" onClick={() => setOpen(true)}>
            {t('findings.open')}
          </Button>
        )}
      </Stack>
    </TitledSection>
  );
}
