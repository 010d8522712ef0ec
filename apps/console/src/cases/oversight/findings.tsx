import { Button, Checkbox, List, SimpleGrid, Stack, Text, Title } from '@mantine/core';
import { EVIDENCE_ISSUERS, OWN_ACCOUNT } from '@safeguard/vocabulary/evidence';
import { ENTERS_FINDINGS_OF, FACTS } from '@safeguard/vocabulary/facts';
import { MAY_HAPPEN_AGAIN, WARNINGS } from '@safeguard/vocabulary/warnings';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { AnyDocument } from '../case/any-document.js';
import { SuspensionWarning } from '../case/suspension-warning.js';
import { ASKED, FactField } from '../case/fact-field.js';
import type { FactName, Facts } from '../case/fact-field.js';
import { RecurringRisk } from '../case/recurring-risk.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { ChangedMeanwhile, useReadRevision } from '../case/read-revision.js';
import { Disclosed, RecordedFacts } from '../case/recorded-facts.js';
import { companionsOf, everybodyOf, factsOfPrincipal, OF_EACH, OWN_FACTS, useWho } from '../travellers/who-travels.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useKept } from '../../shared/ui/form-state.js';
import { factsOver } from '../../shared/ui/merge-edits.js';
import { NobodyKnows } from './nobody-knows.js';

interface Typed {
  readonly facts: Facts;
  /** Asked, and nobody knows: what was typed before stays behind it, for whoever takes that back. */
  readonly inVain: readonly string[];
  readonly again?: readonly FactName[];
}
const NOTHING: Typed = { facts: {}, inVain: [] };

/** Somebody may have found it out meanwhile; what is asked of each who travels, nobody can say of the person alone. */
const isOpen = (fact: string, planned: PlannedReturn): boolean =>
  !(fact in planned.facts) && !(OF_EACH.includes(fact) && companionsOf(planned).length > 0);

/** What somebody found, as far as it was typed and not sent. */
function useFindings(planned: PlannedReturn) {
  const facts = factsOfPrincipal(planned);
  const [{ facts: kept, inVain, again = [], was }, keepOver, forget] = useKept(`findings ${planned.caseRef}`, { ...NOTHING, was: facts });
  const typed = factsOver(was, kept, facts);
  const keep = (next: Typed): void => keepOver({ again, ...next, was: facts });
  const isUnknown = (fact: string): boolean => inVain.includes(fact);
  return {
    saidOf: (fact: string): unknown => (isUnknown(fact) ? undefined : typed[fact]) ?? facts[fact] ?? 'unknown',
    say: (said: Facts): void => keep({ facts: { ...typed, ...said }, inVain: inVain.filter((fact) => !(fact in said)) }),
    isUnknown,
    sayUnknown: (fact: string, isSaid: boolean): void =>
      keep({ facts: typed, inVain: isSaid ? [...inVain, fact] : inVain.filter((each) => each !== fact) }),
    again,
    sayAgain: (ticked: readonly FactName[]): void => keep({ facts: typed, inVain, again: ticked }),
    found: {
      facts: Object.fromEntries(Object.entries(typed).filter(([fact]) => !isUnknown(fact))),
      asked: inVain.filter((fact) => isOpen(fact, planned)),
      ...(again.length === 0 ? {} : { happenedAgain: [...again] }),
    },
    forget,
  };
}

/** What is known of the others who travel stays theirs: the return is judged by whoever is worst off, and that may be none of the person. */
function OfOthers({ planned, theirs }: { readonly planned: PlannedReturn; readonly theirs: readonly string[] }) {
  const { t } = useTranslation('oversight');
  const { nameOf, answerOf } = useFacts();
  const whoIs = useWho(everybodyOf(planned));
  const others = companionsOf(planned);
  const asked = OWN_FACTS.filter((fact) => theirs.includes(fact));
  if (others.length === 0 || asked.length === 0) return null;
  return (
    <div>
      <Text size="sm">{t('findings.others')}</Text>
      <List size="sm">
        {others.map((other) => (
          <List.Item key={other.personRef}>
            {[whoIs(other), ...asked.map((fact) => `${nameOf(fact)}: ${answerOf(other[fact] ?? 'unknown')}`)].join(' · ')}
          </List.Item>
        ))}
      </List>
    </div>
  );
}

function FactsOfTheirs({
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
  const { found, forget, isUnknown, sayUnknown, again, sayAgain, ...said } = useFindings(planned);
  const revise = api.useMutation('patch', '/api/returns/{caseRef}');
  const theirs = ASKED.filter((fact) => (FACTS[fact].by as readonly string[]).some((author) => authors.includes(author)));
  const inVain = [...found.asked, ...planned.asked.map(({ fact }) => fact)];
  const nobodyKnows = (fact: FactName) =>
    isOpen(fact, planned) && <NobodyKnows planned={planned} fact={fact} isUnknown={isUnknown} sayUnknown={sayUnknown} />;
  const isWarning = (fact: FactName): boolean => WARNINGS.get(fact)?.includes(facts[fact] as string) === true;
  // What an officer wrote down, an officer may take back: said by somebody outside, it stands until a newer document.
  const saysSoToo = (fact: FactName) =>
    isWarning(fact) && (
      <Checkbox
        size="sm"
        label={t('findings.so-too')}
        aria-label={`${t('findings.so-too')}: ${nameOf(fact)}`}
        checked={found.facts[fact] === facts[fact]}
        onChange={({ currentTarget }) => said.say({ [fact]: currentTarget.checked ? (facts[fact] as string) : undefined })}
      />
    );
  const save = async (): Promise<void> => {
    await revise.mutateAsync({ params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } }, body: found });
    forget();
    onDone();
  };
  return (
    <CheckedForm
      error={revise.error}
      aria-labelledby="findings"
      onSubmit={() => {
        save().catch(() => undefined); // shown in the summary
      }}
    >
      <Stack>
        {theirs.some((fact) => isWarning(fact) && !MAY_HAPPEN_AGAIN.includes(fact)) && <Text fw={600}>{t('findings.again')}</Text>}
        <SimpleGrid cols={{ base: 1, sm: 2 }}>
          <RecordedFacts
            // What was asked in vain stays in sight: somebody may find it out.
            known={{ ...Object.fromEntries(inVain.map((fact) => [fact, 'unknown'])), ...facts }}
            theirs={theirs}
            besides={(fact) => (
              <>
                {nobodyKnows(fact) || saysSoToo(fact)}
                <RecurringRisk planned={planned} fact={fact} saidOf={said.saidOf} again={again} sayAgain={sayAgain} />
              </>
            )}
            error={revise.error}
            {...said}
          />
        </SimpleGrid>
        <OfOthers planned={planned} theirs={theirs} />
        {theirs.includes('traffickingPlaces') && (
          <Stack gap={4}>
            <FactField fact="traffickingPlaces" {...said} />
            {nobodyKnows('traffickingPlaces')}
          </Stack>
        )}
        {authors.includes('person') && <Disclosed {...said} />}
        <SuspensionWarning planned={planned} />
        <Button type="submit" w="fit-content" loading={revise.isPending}>
          {t('findings.save')}
        </Button>
      </Stack>
    </CheckedForm>
  );
}

/** What a counsellor, lawyer or guardian knows of the person is theirs to say: nobody else can. */
export default function Findings({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('oversight');
  const { roles } = useMe();
  const [isOpen, setOpen] = useState(false);
  const { read, readOn } = useReadRevision(planned);
  // Whoever enters everything does it on the page of the case.
  const authors = roles.flatMap((role) => [ENTERS_FINDINGS_OF[role] ?? []].flat().filter((author) => author !== 'all'));
  const issuers = [...roles.flatMap((role) => OWN_ACCOUNT[role] ?? []), ...authors];
  const kinds = Object.entries(EVIDENCE_ISSUERS).flatMap(([kind, by]) => (by.some((issuer) => issuers.includes(issuer)) ? [kind] : []));
  return (
    <section aria-labelledby="findings">
      <Title order={2} id="findings" mb="xs">
        {t('findings')}
      </Title>
      <Stack>
        <Text>{t('findings.explained')}</Text>
        {planned.revision > read && <ChangedMeanwhile planned={planned} read={read} readOn={readOn} />}
        <AnyDocument planned={planned} kinds={kinds} />
        {isOpen ? (
          <FactsOfTheirs planned={{ ...planned, revision: read }} authors={authors} onDone={() => setOpen(false)} />
        ) : (
          <Button variant="default" w="fit-content" onClick={() => setOpen(true)}>
            {t('findings.open')}
          </Button>
        )}
      </Stack>
    </section>
  );
}
