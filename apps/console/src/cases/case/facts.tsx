import { Button, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { factsOfPrincipal } from '../travellers/who-travels.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { mergeFacts, mergeList } from '../../shared/ui/merge-edits.js';
import { Card } from '../../shared/ui/card.js';
import { EarliestDaysOfCase } from '../journey/earliest-days.js';
import { FactField } from './fact-field.js';
import type { FactName, Facts as Stated } from './fact-field.js';
import { RecurringRisk } from './recurring-risk.js';
import { PlacesOfRisk } from './places-of-risk.js';
import type { PlaceOfRisk } from './places-of-risk.js';
import type { PlannedReturn } from './planned-return.js';
import { DisclosureFields, RecordedFacts } from './recorded-facts.js';
import { FactSummary } from './fact-summary.js';
import { SuspensionWarning } from './suspension-warning.js';

interface FactsDraft {
  readonly earliest?: string;
  readonly latest?: string;
  readonly facts: Stated;
  readonly again?: readonly FactName[];
  readonly placesOfRisk?: readonly PlaceOfRisk[];
}
const SUMMARY = ['identificationStatus', 'gender', 'nationalities', 'languages', 'destinationRegion', 'consentStatus'] as const;
const EMPTY_DRAFT: FactsDraft = { facts: {} };

const placesOf = ({ excludedPlaces }: PlannedReturn): readonly PlaceOfRisk[] => excludedPlaces.map((place) => ({ place }));

/**
 * Merges the draft with the current case. Lists are saved as a whole, so a stale draft would remove a place of risk that a colleague has
 * added.
 */
function useMergedDraft(planned: PlannedReturn) {
  const [{ typed: draft, was }, saveDraft, clearDraft, sendsDraft] = useDraft(`facts ${planned.caseRef}`, {
    typed: EMPTY_DRAFT,
    was: planned,
  });
  const placesOfRisk = draft.placesOfRisk && mergeList(placesOf(was), draft.placesOfRisk, placesOf(planned), ({ place }) => place);
  const merged: FactsDraft = { ...draft, facts: mergeFacts(was.facts, draft.facts, planned.facts), ...(placesOfRisk && { placesOfRisk }) };
  return [merged, (next: FactsDraft) => saveDraft({ typed: next, was: planned }), clearDraft, sendsDraft] as const;
}

function FactsForm({ planned, onDone }: { readonly planned: PlannedReturn; readonly onDone: () => void }) {
  const { t } = useTranslation(['case', 'officer']);
  const { caseRef, revision, travelWindow } = planned;
  const [draft, saveDraft, clearDraft, sendsDraft] = useMergedDraft(planned);
  const revise = api.useMutation('patch', '/api/returns/{caseRef}', sendsDraft);
  const known = factsOfPrincipal(planned);
  const factValueOf = (fact: string): unknown => draft.facts[fact] ?? known[fact] ?? 'unknown';
  const setFacts = (facts: FactsDraft['facts']): void => saveDraft({ ...draft, facts: { ...draft.facts, ...facts } });
  const { again = [] } = draft;
  const setRecurring = (facts: readonly FactName[]): void => saveDraft({ ...draft, again: facts });
  const besides = (fact: FactName) => (
    <RecurringRisk planned={planned} fact={fact} saidOf={factValueOf} again={again} setRecurring={setRecurring} />
  );
  const earliest = draft.earliest ?? travelWindow?.earliest ?? '';
  const latest = draft.latest ?? travelWindow?.latest ?? '';
  const isMoved = draft.earliest !== undefined || draft.latest !== undefined;
  const close = (): void => {
    clearDraft();
    onDone();
  };
  const save = async (): Promise<void> => {
    await revise.mutateAsync({
      params: { path: { caseRef }, version: revision },
      body: {
        facts: draft.facts,
        ...(again.length === 0 ? {} : { happenedAgain: [...again] }),
        ...(draft.placesOfRisk === undefined ? {} : { placesOfRisk: draft.placesOfRisk.map((place) => ({ ...place })) }),
        ...(isMoved ? { travelWindow: earliest === '' && latest === '' ? null : { earliest, latest } } : {}),
      },
    });
    close();
  };
  const day = (name: 'earliest' | 'latest', value: string) => ({
    type: 'date',
    label: t(`officer:register.${name}`),
    value,
    error: fieldError(revise.error, `#/travelWindow/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm aria-labelledby="facts" error={revise.error} onSubmit={() => void save().catch(() => undefined)}>
      <Stack>
        {(draft.earliest ?? draft.latest) !== undefined && <EarliestDaysOfCase planned={planned} latest={latest} />}
        <SimpleGrid cols={{ base: 1, sm: 2 }}>
          <TextInput {...day('earliest', earliest)} />
          <TextInput {...day('latest', latest)} />
          <RecordedFacts known={known} saidOf={factValueOf} say={setFacts} besides={besides} error={revise.error} />
        </SimpleGrid>
        <FactField fact="traffickingPlaces" saidOf={factValueOf} say={setFacts} />
        <PlacesOfRisk
          places={draft.placesOfRisk ?? placesOf(planned)}
          destination={String(factValueOf('destinationCountry'))}
          say={(placesOfRisk) => saveDraft({ ...draft, placesOfRisk })}
        />
        <DisclosureFields saidOf={factValueOf} say={setFacts} />
        <SuspensionWarning planned={planned} />
        <FormButtons submit={t('facts.save')} cancel={t('cancel')} isPending={revise.isPending} onCancel={close} />
      </Stack>
    </CheckedForm>
  );
}

/** Shows the facts and lets the user edit them. Every change creates a new revision, which is reviewed again. */
export function Facts({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const edit = (
    <Button size="compact-sm" variant="subtle" onClick={() => setOpen(true)}>
      {t('facts.open')}
    </Button>
  );
  return (
    <Card id="facts" title={t('facts.title')} aside={!isOpen && edit}>
      {isOpen ? <FactsForm planned={planned} onDone={() => setOpen(false)} /> : <FactSummary planned={planned} facts={SUMMARY} />}
    </Card>
  );
}
