import { Alert, Button, Group, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useReasons } from '../../shared/reasons/reasons.js';
import { useFormat } from '../../shared/ui/format.js';
import { BEFORE_DEPARTURE } from '../case/planned-return.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { othersOfFamily } from '../travellers/family.js';
import type { Relative } from './companions.js';
import { JourneyForm } from './journey-form.js';
import { leavesTooEarly, UNUSABLE_JOURNEY } from './next-action.js';
import type { NextAction } from './next-action.js';
import { PartnerCall } from './partner-call.js';
import { PlannedJourney } from './planned-journey.js';
import { dayAfterObjection, nameOfPartner } from './travel.js';
import type { DepartureReadiness, Travel } from './travel.js';
import { Phone } from '../../shared/ui/phone.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly prospect: DepartureReadiness;
  readonly travel: Travel;
  readonly firstDay: string | undefined;
  readonly next: NextAction['step'] | undefined;
}

const relativesOf = (planned: PlannedReturn) => (othersOfFamily(planned) as Relative[]).filter(({ state }) => BEFORE_DEPARTURE.has(state));

/** Shows the problems of a booked journey, and what is still awaited. */
function JourneyNotices({
  planned,
  prospect,
  travel,
  journey,
  firstDay: fromToday,
}: Pick<Props, 'planned' | 'prospect' | 'travel' | 'firstDay'> & { readonly journey: DepartureReadiness['journeys'][number] }) {
  const { t } = useTranslation('journey');
  const format = useFormat();
  const reasonOf = useReasons();
  const { reception, lead } = travel;
  const {
    answer = null,
    toAccept = [],
    unacceptedLegs = [],
    expiringEvidence = [],
  } = travel.journeys.find(({ journeyId }) => journeyId === journey.journeyId) ?? {};
  const firstDay = planned.state === 'approved' ? fromToday : dayAfterObjection(planned, travel);
  const isUnaccepted = unacceptedLegs.length > 0;
  const notices = [
    ...prospect.obstacles.flatMap(({ code }) => (UNUSABLE_JOURNEY.includes(code) ? [reasonOf(code)] : [])),
    ...(firstDay !== undefined && leavesTooEarly(journey, travel, firstDay) ? [t('dates.why', { day: format.day(firstDay) })] : []),
    ...(answer === 'awaited' && lead !== null ? toAccept.map((what) => t(`${what}.awaited`, { partner: nameOfPartner(lead) })) : []),
    ...(answer === 'refused' && toAccept.includes('place') && lead !== null ? [t('place.refused', { partner: nameOfPartner(lead) })] : []),
    ...(isUnaccepted && answer !== 'awaited' && reception !== null
      ? [t('receiver.unconfirmed', { partner: nameOfPartner(reception) })]
      : []),
    ...expiringEvidence.map((kind) => `${t('expiring')} ${reasonOf(kind)}`),
  ];
  return notices.map((notice) => (
    <Alert key={notice} color="yellow" role="note" maw={640}>
      {notice}
    </Alert>
  ));
}

/** Lets the officer book or change the journey, print its letter, and call partners that have no account. */
export function Booking({ planned, prospect, travel, firstDay, next }: Props) {
  const { t } = useTranslation('journey');
  const [isPlanning, setPlanning] = useState<boolean>();
  const { caseRef, state, facts, travelWindow } = planned;
  const isAhead = BEFORE_DEPARTURE.has(state);
  const plan = {
    relatives: relativesOf(planned),
    destination: { country: facts['destinationCountry'], region: facts['destinationRegion'] },
    limits: { travelWindow, firstDay },
  };
  const [booked] = travel.journeys;
  return (
    <>
      {prospect.journeys.map((journey) => (
        <PlannedJourney
          key={journey.journeyId}
          {...plan}
          journey={journey}
          caseRef={caseRef}
          isMetByAnother={prospect.obstacles.some(({ code }) => code === 'met-by-another')}
          canChange={isAhead || state === 'withdrawn' || state === 'refused'}
          mustChange={next === 'rebook'}
        >
          {isAhead && <JourneyNotices planned={planned} prospect={prospect} travel={travel} journey={journey} firstDay={firstDay} />}
        </PlannedJourney>
      ))}
      {(state === 'approved' || state === 'departed') && prospect.journeys.length > 0 && (
        <Group gap="xs">
          {state === 'approved' && (
            <Button size="xs" variant="default" component={Link} href={`/returns/${caseRef}/letter?about=journey`}>
              {t('letter')}
            </Button>
          )}
          <Button size="xs" variant="default" component={Link} href={`/returns/${caseRef}/gate-sheet`}>
            {t('gate.sheet')}
          </Button>
        </Group>
      )}
      {state === 'approved' &&
        prospect.journeys.length === 0 &&
        ((isPlanning ?? next === 'plan') ? (
          <JourneyForm {...plan} caseRef={caseRef} returns={[caseRef]} onDone={() => setPlanning(false)} />
        ) : (
          <Button size="xs" variant="default" w="fit-content" onClick={() => setPlanning(true)}>
            {t('plan')}
          </Button>
        ))}
      {booked !== undefined &&
        next !== 'rebook' &&
        travel.toCall.map((partner) => <PartnerCall key={partner.partnerId} caseRef={caseRef} partner={partner} journey={booked} />)}
    </>
  );
}

/** Shows the partner that confirmed reception, with its phone number for users who may call it. */
export function ReceptionLine({ travel: { reception } }: Pick<Props, 'travel'>) {
  const { t } = useTranslation('journey');
  if (reception === null) return null;
  return (
    <Text size="sm">
      {t('reception')} {nameOfPartner(reception)}
      {reception.phone !== null && (
        <>
          , <Phone number={reception.phone} />
        </>
      )}
    </Text>
  );
}
