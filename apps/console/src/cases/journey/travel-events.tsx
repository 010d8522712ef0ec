import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { localTimeOf } from '../../shared/form/fields.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { Tone } from '../../shared/ui/status-badge.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { useKindLabel } from '../history/kinds.js';
import { useCheckQuestion } from './check-question.js';
import { useTravel } from './travel.js';
import type { DepartureReadiness, TravelEvent } from './travel.js';
import { QuotedReasons } from '../case/quoted-reasons.js';

/** Names a colleague by name, and anybody else by role and organisation. */
export function useWhoActed(): (event: TravelEvent) => string {
  const { t } = useTranslation('terms');
  const accountName = useAccountName();
  const organisationName = useOrganisationName();
  return ({ kind, whose, organisation, recordedBy, partner }) => {
    if (whose === null || (kind === 'answer-receiver' && partner !== null)) return partner ?? '';
    return recordedBy === null ? `${t(`who.${whose as 'officer'}`)} (${organisationName(organisation ?? '')})` : accountName(recordedBy);
  };
}

const OUTCOMES = {
  safe: ['terms:safety.safe', 'success'],
  concern: ['outcome.concern', 'danger'],
  'not-reached': ['call.not-reached', 'waiting'],
  'passed-on': ['call.passed-on', 'success'],
  accepted: ['receiver.accepted', 'success'],
  refused: ['receiver.refused', 'danger'],
  holds: ['yes', 'success'],
  fails: ['no', 'danger'],
} as const satisfies Record<string, readonly [string, Tone]>;

function outcomeOf({ kind, detail }: TravelEvent): keyof typeof OUTCOMES | undefined {
  if (kind === 'arrival-mistaken' && detail['condition'] === 'safe') return undefined;
  const visit = (): string | undefined => {
    if (detail['notReached'] === true) return 'not-reached';
    if (detail['adverse'] === true) return 'concern';
    // A person who ends the monitoring has not said that they are safe.
    return detail['adverse'] === false && detail['stopped'] !== true ? 'safe' : undefined;
  };
  const code = kind === 'arrival-follow-up' ? visit() : (detail['condition'] ?? detail['result'] ?? detail['answer'] ?? detail['outcome']);
  return typeof code === 'string' && Object.hasOwn(OUTCOMES, code) ? (code as keyof typeof OUTCOMES) : undefined;
}

const DECISIONS: Partial<Record<string, 'approved' | 'refused'>> = { approve: 'approved', 'second-approve': 'approved', refuse: 'refused' };

function EventLine({ planned, event }: { readonly planned: PlannedReturn; readonly event: TravelEvent }) {
  const { t } = useTranslation(['journey', 'printouts', 'terms']);
  const format = useFormat();
  const labelOf = useKindLabel();
  const questionOf = useCheckQuestion(planned);
  const who = useWhoActed()(event);
  const { kind, at, detail, reasons, partner } = event;
  const decision = DECISIONS[kind];
  if (decision !== undefined)
    return (
      <div>
        <Text>{t(`decided.${decision}`, { day: format.dayInWords(localTimeOf(new Date(at))), who })}</Text>
        {reasons !== null && <QuotedReasons size="sm" reasons={reasons} />}
      </div>
    );
  const outcome = outcomeOf(event);
  const notified = ((detail['told'] ?? []) as 'person'[]).map((party) => t(`printouts:told.${party}`)).join(comma());
  const about = kind === 'call-partner' ? (partner ?? '') : notified;
  const title =
    kind === 'recheck'
      ? questionOf(detail as DepartureReadiness['lastLooks'][number])
      : labelOf(detail['understood'] === false ? 'not-understood' : kind);
  return (
    <div>
      <Text>
        {title}
        {about !== '' && `: ${about}`}{' '}
        {outcome !== undefined && <StatusBadge tone={OUTCOMES[outcome][1]}>{t(OUTCOMES[outcome][0])}</StatusBadge>}
      </Text>
      <SideNote>{[format.time(at), who].filter(Boolean).join(' · ')}</SideNote>
    </div>
  );
}

export function Events({ planned, events }: { readonly planned: PlannedReturn; readonly events: readonly TravelEvent[] }) {
  return events.map((event, index) => <EventLine key={index} planned={planned} event={event} />);
}

/** Who decided, when and why. `otherwise` is shown for a case without a decision. */
export function DecisionSummary({ planned, otherwise }: { readonly planned: PlannedReturn; readonly otherwise: string }) {
  const { data, isLoading } = useTravel(planned.caseRef);
  const events = data?.events.filter(({ step }) => step === 'decided') ?? [];
  return events.length > 0 || isLoading ? <Events planned={planned} events={events} /> : <Text>{otherwise}</Text>;
}
