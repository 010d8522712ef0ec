import { Alert, Button, Checkbox, Group, Stack } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { problemOf } from '../../shared/api/problem.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useKept } from '../../shared/ui/form-state.js';
import { comma } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Companions, chosenOf } from './companions.js';
import type { Relative } from './companions.js';
import { LegFields } from './leg-fields.js';
import type { DateLimits } from './leg-fields.js';
import type { Journey } from './legs.js';
import { useTravel } from './travel.js';
import type { Travel } from './travel.js';
import { firstLeg, legsOf, partnerFor, typedOf, withAnother } from './typed-leg.js';
import type { Destination, TypedLeg } from './typed-leg.js';

interface Typed {
  readonly legs: readonly TypedLeg[];
  readonly over: number | undefined;
  readonly along?: readonly string[];
  readonly confirmsContacts?: boolean;
}

interface Props {
  /** One that is changed; without it a new one is planned. */
  readonly journey?: Journey;
  /** The return whose confirming partner is filled in. */
  readonly caseRef: string;
  readonly limits?: DateLimits | undefined;
  /** The returns it serves: one person, a family, a charter. */
  readonly returns: readonly string[];
  /** Who can be taken along on a new one. */
  readonly relatives?: readonly Relative[];
  readonly destination: Destination;
  /** Only who is shown that another partner took over is asked to confirm the contacts. */
  readonly isMetByAnother?: boolean;
  readonly onDone: () => void;
}

function Form({
  journey,
  caseRef,
  limits,
  returns,
  relatives = [],
  destination,
  isMetByAnother,
  travel,
  onDone,
}: Props & { readonly travel: Travel }) {
  const { t } = useTranslation('journey');
  const { reception } = travel;
  const unaccepted = travel.journeys.find(({ journeyId }) => journeyId === journey?.journeyId)?.unacceptedLegs ?? [];
  const [initial] = useState(() => firstLeg(destination));
  // With the version that was typed over: whole legs are sent, and would undo what a colleague has changed since.
  const [{ legs, over, along = [], confirmsContacts = false }, keepTyped, forget] = useKept<Typed>(
    `journey ${journey?.journeyId ?? returns.join(' ')}`,
    {
      legs: journey?.legs.map((leg, index) => typedOf(leg, unaccepted.includes(index))) ?? [initial],
      over: journey?.version,
    },
  );
  const keep = (typed: readonly TypedLeg[]): void => keepTyped({ legs: typed, over, along, confirmsContacts });
  const [metByOthers, setMetByOthers] = useState<readonly string[]>([]);
  const plan = api.useMutation('post', '/api/journeys');
  const change = api.useMutation('patch', '/api/journeys/{journeyId}', {
    // They are told, and the journey as it is now stands above: what they send next is meant in its place, and is confirmed anew.
    onError: (refusal) => (problemOf(refusal)?.status === 412 ? keepTyped({ legs, over: undefined }) : undefined),
  });
  const error = plan.error ?? change.error;
  const send = () => {
    if (journey === undefined)
      return plan.mutateAsync({ body: { legs: legsOf(legs, reception), returns: [...returns, ...chosenOf(relatives, along)] } });
    const params = { path: { journeyId: journey.journeyId }, header: { 'If-Match': `"${over ?? journey.version}"` } };
    return change.mutateAsync({ params, body: { legs: legsOf(legs, reception), ...(isMetByAnother === true && { confirmsContacts }) } });
  };
  const save = async (): Promise<void> => {
    const { warnings } = await send();
    forget();
    const warned = new Set(warnings.filter(({ code }) => code === 'other-receiver').map((warning) => warning.caseRef));
    // A case's own page shows its warning. Several cases are booked from the list, which would not.
    if (returns.length > 1 && warned.size > 0 && !warned.has(caseRef)) setMetByOthers([...warned]);
    else onDone();
  };
  if (metByOthers.length > 0)
    return (
      <Alert color="yellow" role="status">
        {t('met-by-others')} <bdi>{metByOthers.map(caseNumberOf).join(comma())}</bdi>
      </Alert>
    );
  return (
    <CheckedForm
      aria-label={t(journey === undefined ? 'plan' : 'change')}
      error={error}
      onSubmit={() => void save().catch(() => undefined)}
    >
      <Stack>
        <Companions relatives={relatives} ticked={along} onChange={(ticked) => keepTyped({ legs, over, along: ticked })} />
        {legs.map((leg, index) => (
          <LegFields
            key={index}
            leg={leg}
            index={index}
            partner={partnerFor(leg, legs, reception)}
            limits={limits}
            error={error}
            onChange={(changed) => keep(legs.with(index, changed))}
          />
        ))}
        {isMetByAnother === true && (
          <Checkbox
            label={t('confirms-contacts')}
            checked={confirmsContacts}
            onChange={({ currentTarget }) => keepTyped({ legs, over, confirmsContacts: currentTarget.checked })}
          />
        )}
        <Group>
          <Button type="submit" loading={plan.isPending || change.isPending}>
            {t(journey === undefined ? 'plan' : 'change')}
          </Button>
          <Button variant="default" onClick={() => keep(withAnother(legs, destination))}>
            {t('add-leg')}
          </Button>
          <Button
            variant="subtle"
            onClick={() => {
              forget();
              onDone();
            }}
          >
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}

/** A journey as it stands on the ticket. The partner that confirmed reception is filled in. */
export function JourneyForm(props: Props) {
  return <Loaded query={useTravel(props.caseRef)}>{(travel) => <Form {...props} travel={travel} />}</Loaded>;
}
