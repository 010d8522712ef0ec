import { Anchor, Button, List, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { useKinds } from '../history/kinds.js';
import { useCauses } from '../../shared/reasons/reasons.js';
import { useFormat } from '../../shared/ui/format.js';
import { TextForm } from '../../shared/ui/text-form.js';
import { Hold } from './hold.js';
import { hasEnded, isStopped, OVER } from './planned-return.js';
import type { PlannedReturn } from './planned-return.js';
import { Unread, useReadMarks } from './read-marks.js';

/** What else holds it up is ended elsewhere. */
function OtherHalts({ planned: { halts } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  return (
    <>
      {halts.includes('same-person') && (
        <Text mb="xs">
          {t('turn.earlier-file')} <Anchor href="#earlier-files">{t('earlier.title')}</Anchor>
        </Text>
      )}
      {(halts.includes('authority') || halts.includes('destination')) && <Text mb="xs">{t('turn.suspended-by-order')}</Text>}
    </>
  );
}

function StandingStops({ planned: { stops } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case', 'terms']);
  const format = useFormat();
  const wordsOf = useKinds();
  const causeOf = useCauses();
  const titleOf = (cause: string): string =>
    cause === 'stop' ? wordsOf(cause) : cause === 'person-missing' ? t('other.missing') : causeOf(cause);
  return (
    <List size="sm" spacing="xs" mb="xs">
      {stops.map(({ stopId, cause, stoppedAt, whose, reasons, unreadable }) => (
        <List.Item key={stopId}>
          {[titleOf(cause), format.time(stoppedAt), t(`terms:who.${whose as 'officer'}`)].join(' · ')}
          {unreadable && (
            <Text size="sm" fw={600}>
              {t('stop.unreadable')}
            </Text>
          )}
          {reasons !== null && (
            <Text size="sm" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
              “{reasons}”
            </Text>
          )}
        </List.Item>
      ))}
    </List>
  );
}

/** All stops end together: that she was found must not end one that holds her next file for another reason. */
const isOnlyMissing = ({ stops }: PlannedReturn): boolean => stops.length > 0 && stops.every(({ cause }) => cause === 'person-missing');

const isOnTheWay = ({ state }: PlannedReturn): boolean => state === 'departed' || state === 'departed-outside';

function Release({ planned, words = 'end' }: { readonly planned: PlannedReturn; readonly words?: 'end' | 'found' }) {
  const { caseRef, revision } = planned;
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const end = api.useMutation('post', '/api/returns/{caseRef}/stop/end');
  const name = `stop-end ${caseRef}`;
  const read = useReadMarks(name, planned);
  const send = (reasons: string) =>
    end.mutateAsync({
      params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
      body: { reasons, stopIds: planned.stops.map(({ stopId }) => stopId), readMarks: read.readMarks },
    });
  return (
    <section aria-labelledby="stop">
      <Title order={2} id="stop" mb="xs">
        {t(`stop.${words}-title`)}
      </Title>
      {words === 'end' && <OtherHalts planned={planned} />}
      <StandingStops planned={planned} />
      {isStopped({ halts: planned.haltsForOthers }) ? (
        <Text>{t('stop.end-by-another')}</Text>
      ) : isOpen ? (
        <Stack>
          <Unread planned={planned} {...read} />
          <TextForm name={name} label={t(`stop.${words}-why`)} action={t(`stop.${words}`)} send={send} />
        </Stack>
      ) : (
        <Button variant="outline" color="red" onClick={() => setOpen(true)}>
          {t(`stop.${words}`)}
        </Button>
      )}
    </section>
  );
}

/** The stops in force, with who made each and why. Only a senior officer can lift them. */
export function ActiveStop({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const isSenior = useMe().roles.includes('senior-officer');
  if (isOnTheWay(planned)) return null;
  if (hasEnded(planned.state)) return isSenior && isOnlyMissing(planned) && <Release planned={planned} words="found" />;
  if (!isStopped(planned)) return null;
  if (isSenior) return <Release planned={planned} />;
  if (OVER.has(planned.state)) return null;
  return (
    <section aria-labelledby="stop" data-tone="danger">
      <Title order={2} id="stop" mb="xs">
        {t('stop.end-title')}
      </Title>
      <OtherHalts planned={planned} />
      <StandingStops planned={planned} />
    </section>
  );
}

/** Stops a return at once, even one that is already stopped: the other reason may end sooner. */
export function NewStop({ planned }: { readonly planned: PlannedReturn }) {
  const isHalted = isStopped(planned);
  if (isOnTheWay(planned)) return <Hold caseRef={planned.caseRef} isHalted={isHalted} isOnTheWay />;
  if (OVER.has(planned.state)) return null;
  return (
    <Hold caseRef={planned.caseRef} isHalted={isHalted} id={isHalted ? 'stop-again' : 'stop'}>
      {!isHalted && <OtherHalts planned={planned} />}
    </Hold>
  );
}
