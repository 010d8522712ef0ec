import { Alert, Button, List, Stack, Text } from '@mantine/core';
import { Fragment, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useAnswerText } from '../../shared/facts/answer-text.js';
import { Legs } from '../../cases/journey/legs.js';
import { ReceiverAnswer } from '../../cases/journey/receiver-answer.js';
import { EmergencyAccess } from '../../cases/oversight/identity-access.js';
import { PersonDetails } from '../../cases/oversight/person-details.js';
import type { PersonIdentity } from '../../cases/oversight/person-details.js';
import { useTravellerLabel } from '../../cases/travellers/who-travels.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useZonedTime } from '../../shared/ui/zoned-time.js';
import { Loaded } from '../../shared/ui/loading.js';
import { InlineUserText } from '../../shared/ui/user-text.js';
import { AccessCheck } from './access-check.js';
import { useIsReceiverAwaited } from './receiver-awaited.js';
import type { SupportRequest } from './support-request.js';

type ArrivingPerson = PersonIdentity & Parameters<ReturnType<typeof useTravellerLabel>>[0];

/** Lists the arriving persons. An adult who did not consent to being named is listed without a name. */
function ArrivingPersons({ persons }: { readonly persons: readonly ArrivingPerson[] }) {
  const travellerLabel = useTravellerLabel(persons);
  return persons.map((person) => (
    <div key={person.personRef}>
      {(persons.length > 1 || person.role !== 'principal') && <Text fw={600}>{travellerLabel(person)}</Text>}
      <PersonDetails known={person} />
    </div>
  ));
}

function Handover({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation(['partner', 'terms']);
  const { nameOf } = useFacts();
  const inWords = useAnswerText();
  const zoned = useZonedTime();
  const found = api.useQuery('get', '/api/returns/{caseRef}/handover', { params: { path: { caseRef } } }, { gcTime: 0 });
  return (
    <Loaded query={found}>
      {({ persons, journeys, otherReceivers, diversion, history, safetyNotes, extent }) => (
        <Stack>
          <AccessCheck caseRef={caseRef} extent={extent} />
          {diversion !== null && (
            <Alert color="orange" title={t('meeting.diverted')}>
              <bdi>{diversion.place}</bdi> · {zoned(diversion.scheduledArrivalAt, journeys[0]?.legs.at(-1)?.arrivesZone)}
            </Alert>
          )}
          <ArrivingPersons persons={persons as unknown as readonly ArrivingPerson[]} />
          {journeys.map((journey) => (
            <Fragment key={journey.journeyId}>
              <Legs journey={journey} />
              <ReceiverAnswer caseRef={caseRef} journey={journey} answers={otherReceivers} />
            </Fragment>
          ))}
          {safetyNotes.length > 0 && (
            <div>
              <Text fw={600}>{t('meeting.safety-notes')}</Text>
              <List size="sm">
                {safetyNotes.map(({ service, note }, index) => (
                  <List.Item key={index}>
                    {t(`terms:${service}`)}: <InlineUserText text={note} />
                  </List.Item>
                ))}
              </List>
            </div>
          )}
          {history !== null && (
            <div>
              <Text fw={600}>{t('meeting.history')}</Text>
              <List size="sm">
                {Object.entries(history).map(([fact, answer]) => (
                  <List.Item key={fact}>
                    {nameOf(fact)}: {inWords(fact, answer)}
                  </List.Item>
                ))}
              </List>
            </div>
          )}
        </Stack>
      )}
    </Loaded>
  );
}

/**
 * Shows whom the partner meets, when, and how to reach them, once the return is approved and the person has consented. Each access is
 * logged.
 */
export default function Meeting({ caseRef, request }: { readonly caseRef: string; readonly request: SupportRequest }) {
  const { t } = useTranslation('partner');
  const [isOpen, setOpen] = useState(false);
  const isAwaited = useIsReceiverAwaited(request);
  return (
    <Stack component="section" aria-label={t('meeting')} gap={4}>
      {isAwaited && !isOpen && (
        <Alert color="orange" role="note" title={t('meeting.answer-needed')}>
          {t('meeting.other-receiver', { button: t('meeting.open') })}
        </Alert>
      )}
      {isOpen ? (
        <Handover caseRef={caseRef} />
      ) : (
        <Button w="fit-content" variant={isAwaited ? 'filled' : 'default'} onClick={() => setOpen(true)}>
          {t('meeting.open')}
        </Button>
      )}
      <SideNote size="xs">{t(request.hasLeft === true || request.bookedArrival != null ? 'names.logged' : 'meeting.explained')}</SideNote>
    </Stack>
  );
}

export function EmergencyIdentity({ caseRef }: { readonly caseRef: string }) {
  return <EmergencyAccess caseRef={caseRef} besideNames={(named) => <AccessCheck caseRef={caseRef} inEmergency={named} />} />;
}
