import { Button, List, Stack, Text, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { DecisionSummary } from '../journey/travel-events.js';
import { listedSafeguards } from './assessment.js';
import { DecisionForm } from './decision-form.js';
import { FirstSignature } from './first-signature.js';
import { useSafeguardStatus } from './safeguard-status.js';
import { useHelpInDoubt, withDoubt } from './unconfirmed-support.js';
import type { Outlook, PlannedReturn } from './planned-return.js';

const DECIDABLE: readonly PlannedReturn['state'][] = ['ready-for-decision', 'blocked', 'awaiting-support', 'suspended'];

const isOfSafeguards = (code: string): boolean => code.startsWith('SG-') || code.startsWith('SV-');
/** More open safeguards than these are counted: the risk review lists each with the way to satisfy it. */
const NAMED_AT_MOST = 5;

/** Not a grey button: every reason why this person cannot approve this return now. */
function WhyNot({ planned, outlook: { obstacles, step } }: { readonly planned: PlannedReturn; readonly outlook: Outlook }) {
  const { t } = useTranslation(['case', 'officer']);
  const reasonOf = useReasons();
  const { lineOf } = useSafeguardStatus(planned);
  if (obstacles.length === 0) return null;
  const inWords = ({ code, guard }: (typeof obstacles)[number]): string => {
    const open = planned.openSafeguards.find((each) => each.code === code);
    return open === undefined ? reasonOf(code, guard) : lineOf(open);
  };
  const ofSafeguards = obstacles.filter(({ code }) => isOfSafeguards(code));
  const named = ofSafeguards.length > NAMED_AT_MOST ? obstacles.filter(({ code }) => !isOfSafeguards(code)) : obstacles;
  const reasons = [
    ...(named === obstacles ? [] : [t('officer:safeguards.title', { count: listedSafeguards(planned).length })]),
    ...new Set(named.map(inWords)),
  ];
  return (
    <div>
      <Text fw={600}>{t(`decision.not-${step}`)}</Text>
      <List size="sm">
        {reasons.map((reason) => (
          <List.Item key={reason}>{reason}</List.Item>
        ))}
      </List>
    </div>
  );
}

function SecondSignatureFor({ codes }: { readonly codes: readonly string[] }) {
  const { t } = useTranslation('case-page');
  const reasonOf = useReasons();
  if (codes.length === 0) return null;
  return (
    <div>
      <Text fw={600}>{t('check.second')}</Text>
      <List size="sm">
        {codes.map((code) => (
          <List.Item key={code}>{reasonOf(code)}</List.Item>
        ))}
      </List>
    </div>
  );
}

/** Earlier refusals and signatures, and what stands in the way of the next one. */
function DecisionSoFar({ planned, outlook }: { readonly planned: PlannedReturn; readonly outlook: Outlook }) {
  const { t } = useTranslation('case');
  const format = useFormat();
  return (
    <>
      {outlook.refusals.map(({ refusedAt, reasons, unreadable, retracted }) => (
        <div key={refusedAt}>
          <Text fw={600}>{t('decision.refused-before', { when: format.time(refusedAt) })}</Text>
          {reasons !== null && <Text style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>“{reasons}”</Text>}
          {unreadable && <Text>{t('stop.unreadable')}</Text>}
          {retracted && <Text>{t('decision.refusal-retracted')}</Text>}
        </div>
      ))}
      {outlook.refusals.length > 0 && <Text size="sm">{t('decision.after-refusal')}</Text>}
      {outlook.question !== null && (
        <div>
          <Text fw={600}>{t('decision.question-open')}</Text>
          {outlook.question.text !== null && <Text>“{outlook.question.text}”</Text>}
          {outlook.question.unreadable && <Text>{t('stop.unreadable')}</Text>}
        </div>
      )}
      {outlook.first !== null && <FirstSignature planned={planned} first={outlook.first} />}
      {outlook.step === 'first' && <SecondSignatureFor codes={outlook.secondSignatureFor} />}
      <WhyNot planned={planned} outlook={outlook} />
    </>
  );
}

interface OutlookProps {
  readonly planned: PlannedReturn;
  readonly children: (outlook: Outlook) => ReactNode;
}

function WithOutlook({ planned, children }: OutlookProps) {
  const { t } = useTranslation('case');
  const { caseRef, state } = planned;
  const { inDoubt } = useHelpInDoubt(planned);
  const isDecidable = DECIDABLE.includes(state);
  const outlook = api.useQuery('get', '/api/returns/{caseRef}/decision', { params: { path: { caseRef } } }, { enabled: isDecidable });
  if (!isDecidable) return <DecisionSummary planned={planned} otherwise={t('decision.none')} />;
  return (
    <Loaded query={outlook}>
      {(found) => (
        <Stack>
          <DecisionSoFar planned={planned} outlook={withDoubt(found, inDoubt)} />
          {children(withDoubt(found, inDoubt))}
        </Stack>
      )}
    </Loaded>
  );
}

/** The decision form of the check page, for people who are entitled and have recently signed in. */
export function Deciding({ planned, onDone }: { readonly planned: PlannedReturn; readonly onDone: () => void }) {
  return (
    <WithOutlook planned={planned}>
      {(outlook) => (
        <>
          <ProveIdentity />
          <DecisionForm key={outlook.step} planned={planned} outlook={outlook} onDone={onDone} />
        </>
      )}
    </WithOutlook>
  );
}

/** How a decision that is due stands. It is taken on the check page, below everything that it rests on. */
export function Decision({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case', 'case-page']);
  const { caseRef, state } = planned;
  if (!DECIDABLE.includes(state)) return null;
  return (
    <section aria-labelledby="decision">
      <Title order={2} id="decision" mb="xs">
        {t('decision.title')}
      </Title>
      <WithOutlook planned={planned}>
        {({ obstacles }) => (
          <Button
            component={Link}
            href={`/returns/${caseRef}/check`}
            variant={obstacles.length === 0 ? 'filled' : 'default'}
            w="fit-content"
          >
            {t('case-page:go.check')}
          </Button>
        )}
      </WithOutlook>
    </section>
  );
}
