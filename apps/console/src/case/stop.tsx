import { Anchor, Button, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client.js';
import { problemOf } from '../api/problem.js';
import { useMe } from '../app/person.js';
import { Latest } from '../history/latest.js';
import { TextForm } from '../ui/text-form.js';
import { Halt } from './halt.js';
import { isStopped, OVER } from './planned-return.js';
import type { PlannedReturn } from './planned-return.js';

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

function Release({ planned }: { readonly planned: PlannedReturn }) {
  const { caseRef, revision } = planned;
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const end = api.useMutation('post', '/api/returns/{caseRef}/stop/end');
  // Where several stand, the refusal names them: they are shown, and the next press answers those and no later one.
  const { stopIds } = (problemOf(end.error) ?? {}) as { stopIds?: string[] };
  const send = (reasons: string) =>
    end.mutateAsync({
      params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
      body: { reasons, ...(stopIds === undefined ? {} : { stopIds }) },
    });
  return (
    <section aria-labelledby="stop">
      <Title order={2} id="stop" mb="xs">
        {t('stop.end-title')}
      </Title>
      <OtherHalts planned={planned} />
      {isStopped({ halts: planned.haltsForOthers }) ? (
        <Text>{t('stop.end-by-another')}</Text>
      ) : isOpen ? (
        <>
          {stopIds !== undefined && <Latest caseRef={caseRef} isMeant={({ kind }) => kind === 'stop'} />}
          <TextForm name={`stop-end ${caseRef}`} label={t('stop.end-why')} action={t('stop.end')} send={send} />
        </>
      ) : (
        <Button variant="outline" color="red" onClick={() => setOpen(true)}>
          {t('stop.end')}
        </Button>
      )}
    </section>
  );
}

/** Anybody who may halts a return at once, also one that is halted for another reason, which may be over sooner; only a senior officer lets it go on. */
export function Stop({ planned }: { readonly planned: PlannedReturn }) {
  const isSenior = useMe().roles.includes('senior-officer');
  const isHalted = isStopped(planned);
  const hasRelease = isHalted && isSenior;
  if (planned.state === 'departed' || planned.state === 'departed-outside')
    return <Halt caseRef={planned.caseRef} isHalted={isHalted} isOnTheWay />;
  if (planned.state === 'closed' || planned.state === 'withdrawn') return null;
  if (OVER.has(planned.state)) return hasRelease && <Release planned={planned} />;
  return (
    <>
      {hasRelease && <Release planned={planned} />}
      <Halt caseRef={planned.caseRef} isHalted={isHalted} id={hasRelease ? 'stop-again' : 'stop'}>
        {!hasRelease && <OtherHalts planned={planned} />}
      </Halt>
    </>
  );
}
