import { Button, Group, SimpleGrid, Stack, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { factsOfPrincipal } from '../travellers/who-travels.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { factsOver, listOver } from '../../shared/ui/merge-edits.js';
import { NewDatesWarning } from '../journey/dates-warning.js';
import { FactField } from './fact-field.js';
import type { FactName, Facts as Stated } from './fact-field.js';
import { RecurringRisk } from './recurring-risk.js';
import { PlacesOfRisk } from './places-of-risk.js';
import type { PlaceOfRisk } from './places-of-risk.js';
import type { PlannedReturn } from './planned-return.js';
import { Disclosed, RecordedFacts } from './recorded-facts.js';
import { FactSummary } from './fact-summary.js';
import { SuspensionWarning } from './suspension-warning.js';

interface Typed {
  readonly earliest?: string;
  readonly latest?: string;
  readonly facts: Stated;
  readonly again?: readonly FactName[];
  readonly placesOfRisk?: readonly PlaceOfRisk[];
}
const SUMMARY = [
  'returnBasis',
  'identificationStatus',
  'ageBand',
  'gender',
  'nationalities',
  'languages',
  'destinationRegion',
  'consentStatus',
] as const;
const NOTHING: Typed = { facts: {} };

const placesOf = ({ excludedPlaces }: PlannedReturn): readonly PlaceOfRisk[] => excludedPlaces.map((place) => ({ place }));

/** Lists are sent whole: as they were typed, they would take away a place of risk that a colleague has added since. */
function useTypedOver(planned: PlannedReturn) {
  const [{ typed, was }, keep, forget] = useKept(`facts ${planned.caseRef}`, { typed: NOTHING, was: planned });
  const placesOfRisk = typed.placesOfRisk && listOver(placesOf(was), typed.placesOfRisk, placesOf(planned), ({ place }) => place);
  const over: Typed = { ...typed, facts: factsOver(was.facts, typed.facts, planned.facts), ...(placesOfRisk && { placesOfRisk }) };
  return [over, (next: Typed) => keep({ typed: next, was: planned }), forget] as const;
}

function FactsForm({ planned, onDone }: { readonly planned: PlannedReturn; readonly onDone: () => void }) {
  const { t } = useTranslation(['case', 'officer']);
  const { caseRef, revision, travelWindow } = planned;
  const [typed, keep, forget] = useTypedOver(planned);
  const revise = api.useMutation('patch', '/api/returns/{caseRef}');
  const known = factsOfPrincipal(planned);
  const saidOf = (fact: string): unknown => typed.facts[fact] ?? known[fact] ?? 'unknown';
  const say = (facts: Typed['facts']): void => keep({ ...typed, facts: { ...typed.facts, ...facts } });
  const { again = [] } = typed;
  const sayAgain = (facts: readonly FactName[]): void => keep({ ...typed, again: facts });
  const besides = (fact: FactName) => <RecurringRisk planned={planned} fact={fact} saidOf={saidOf} again={again} sayAgain={sayAgain} />;
  const earliest = typed.earliest ?? travelWindow?.earliest ?? '';
  const latest = typed.latest ?? travelWindow?.latest ?? '';
  const isMoved = typed.earliest !== undefined || typed.latest !== undefined;
  const close = (): void => {
    forget();
    onDone();
  };
  const save = async (): Promise<void> => {
    await revise.mutateAsync({
      params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
      body: {
        facts: typed.facts,
        ...(again.length === 0 ? {} : { happenedAgain: [...again] }),
        ...(typed.placesOfRisk === undefined ? {} : { placesOfRisk: typed.placesOfRisk.map((place) => ({ ...place })) }),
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
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <form
      aria-labelledby="facts"
      onSubmit={(event) => {
        event.preventDefault();
        save().catch(() => undefined); // shown below
      }}
    >
      <Stack>
        {(typed.earliest ?? typed.latest) !== undefined && <NewDatesWarning earliest={earliest} latest={latest} />}
        <SimpleGrid cols={{ base: 1, sm: 2 }}>
          <TextInput {...day('earliest', earliest)} />
          <TextInput {...day('latest', latest)} />
          <RecordedFacts known={known} saidOf={saidOf} say={say} besides={besides} error={revise.error} />
        </SimpleGrid>
        <FactField fact="traffickingPlaces" saidOf={saidOf} say={say} />
        <PlacesOfRisk
          places={typed.placesOfRisk ?? placesOf(planned)}
          destination={String(saidOf('destinationCountry'))}
          say={(placesOfRisk) => keep({ ...typed, placesOfRisk })}
        />
        <Disclosed saidOf={saidOf} say={say} />
        <SuspensionWarning planned={planned} />
        {revise.error !== null && <ProblemNotice error={revise.error} isWrite />}
        <Group>
          <Button type="submit" loading={revise.isPending}>
            {t('facts.save')}
          </Button>
          <Button variant="default" onClick={close}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

/** What is known, to be corrected: every change is a new version of the case, which is reviewed anew. */
export function Facts({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  return (
    <section aria-labelledby="facts">
      <Title order={2} id="facts" mb="xs">
        {t('facts.title')}
      </Title>
      {isOpen ? (
        <FactsForm planned={planned} onDone={() => setOpen(false)} />
      ) : (
        <>
          <FactSummary planned={planned} facts={SUMMARY} />
          <Button variant="default" onClick={() => setOpen(true)}>
            {t('facts.open')}
          </Button>
        </>
      )}
    </section>
  );
}
