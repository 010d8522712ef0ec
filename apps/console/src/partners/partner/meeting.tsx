import { Alert, Button, List, Stack, Text, Title } from '@mantine/core';
import { Fragment, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useInWords } from '../../shared/facts/in-words.js';
import { Legs } from '../../cases/journey/legs.js';
import { ReceiverAnswer } from '../../cases/journey/receiver-answer.js';
import { Emergency } from '../../cases/oversight/identity-access.js';
import { KnownPerson } from '../../cases/oversight/known-person.js';
import type { Known } from '../../cases/oversight/known-person.js';
import { useWho } from '../../cases/travellers/who-travels.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { AccessCheck } from './access-check.js';

type Met = Known & Parameters<ReturnType<typeof useWho>>[0];

/** Who arrives; of an adult who did not agree to be named, only that somebody does. */
function Everybody({ persons }: { readonly persons: readonly Met[] }) {
  const whoIs = useWho(persons);
  return persons.map((person) => (
    <div key={person.personRef}>
      {(persons.length > 1 || person.role !== 'principal') && <Text fw={600}>{whoIs(person)}</Text>}
      <KnownPerson known={person} />
    </div>
  ));
}

function Handover({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('partner');
  const { nameOf } = useFacts();
  const inWords = useInWords();
  const format = useFormat();
  const found = api.useQuery('get', '/api/returns/{caseRef}/handover', { params: { path: { caseRef } } }, { gcTime: 0 });
  return (
    <Loaded query={found}>
      {({ persons, journeys, otherReceivers, diversion, history, extent }) => (
        <Stack>
          <AccessCheck caseRef={caseRef} extent={extent} />
          {diversion !== null && (
            <Alert color="orange" title={t('meeting.diverted')}>
              <bdi>{diversion.place}</bdi> · {format.zoned(diversion.scheduledArrivalAt, journeys[0]?.legs.at(-1)?.arrivesZone)}
            </Alert>
          )}
          <Everybody persons={persons as unknown as readonly Met[]} />
          {journeys.map((journey) => (
            <Fragment key={journey.journeyId}>
              <Legs journey={journey} />
              <ReceiverAnswer caseRef={caseRef} journey={journey} answers={otherReceivers} />
            </Fragment>
          ))}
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

/** Whom the partner meets, when and how to reach them: once the return is approved and the person agreed. That it was opened is on record. */
export default function Meeting({ caseRef, answersForReceiver }: { readonly caseRef: string; readonly answersForReceiver: boolean }) {
  const { t } = useTranslation('partner');
  const [isOpen, setOpen] = useState(false);
  const extent = api.useQuery(
    'get',
    '/api/returns/{caseRef}/handover/extent',
    { params: { path: { caseRef } } },
    { enabled: answersForReceiver },
  );
  return (
    <section aria-labelledby="meeting">
      <Title order={2} size="h4" id="meeting" mb="xs">
        {t('meeting')}
      </Title>
      <Stack>
        {answersForReceiver && extent.data?.receiverAwaited === true && !isOpen && (
          <Alert color="orange" role="note" title={t('meeting.answer-needed')}>
            {t('meeting.other-receiver', { button: t('meeting.open') })}
          </Alert>
        )}
        <Text size="sm">{t('meeting.explained')}</Text>
        {isOpen ? (
          <Handover caseRef={caseRef} />
        ) : (
          <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
            {t('meeting.open')}
          </Button>
        )}
        <Emergency caseRef={caseRef} besideNames={(named) => <AccessCheck caseRef={caseRef} inEmergency={named} />} />
      </Stack>
    </section>
  );
}
