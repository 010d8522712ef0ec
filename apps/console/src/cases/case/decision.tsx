import { Button, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import { Card } from '../../shared/ui/card.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { TextList } from '../../shared/ui/text-list.js';
import { UserText } from '../../shared/ui/user-text.js';
import { DecisionSummary } from '../journey/travel-events.js';
import { listedSafeguards } from './assessment.js';
import { DecisionForm } from './decision-form.js';
import { FirstSignature } from './first-signature.js';
import { useSafeguardStatus } from './safeguard-status.js';
import { needsTwoSeniorOfficers } from './senior-decision.js';
import { useSupportInDoubt, withSupportInDoubt } from './unconfirmed-support.js';
import type { DecisionPreview, PlannedReturn } from './planned-return.js';
import { QuotedReasons } from './quoted-reasons.js';

const DECIDABLE: readonly PlannedReturn['state'][] = ['ready-for-decision', 'blocked', 'awaiting-support', 'suspended'];

const isSafeguardOrService = (code: string): boolean => code.startsWith('SG-') || code.startsWith('SV-');
/** With more open safeguards than this, only their number is shown. The risk review lists each one with its options. */
const MAX_LISTED_SAFEGUARDS = 5;

/** Lists every reason why this user cannot approve the return now, instead of just disabling the button. */
function BlockingConditions({
  planned,
  outlook: { obstacles, step },
}: {
  readonly planned: PlannedReturn;
  readonly outlook: DecisionPreview;
}) {
  const { t } = useTranslation(['case', 'officer']);
  const reasonOf = useReasons();
  const { lineOf } = useSafeguardStatus(planned);
  if (obstacles.length === 0) return null;
  const describe = ({ code, guard }: (typeof obstacles)[number]): string => {
    if (guard === 'G-15') return `${reasonOf(code)}: ${reasonOf(guard)}`;
    const open = planned.openSafeguards.find((each) => each.code === code);
    return open === undefined ? reasonOf(code, guard) : lineOf(open);
  };
  const ofSafeguards = obstacles.filter(({ code }) => isSafeguardOrService(code));
  const named = ofSafeguards.length > MAX_LISTED_SAFEGUARDS ? obstacles.filter(({ code }) => !isSafeguardOrService(code)) : obstacles;
  const reasons = [
    ...(named === obstacles ? [] : [t('officer:safeguards.title', { count: listedSafeguards(planned).length })]),
    ...new Set(named.map(describe)),
  ];
  return (
    <div>
      <Text fw={600}>{t(`decision.not-${step}`)}</Text>
      <TextList size="sm" items={reasons} />
    </div>
  );
}

function SecondSignatureFor({ planned, codes }: { readonly planned: PlannedReturn; readonly codes: readonly string[] }) {
  const { t } = useTranslation(['case-page', 'case']);
  const reasonOf = useReasons();
  if (codes.length === 0) return null;
  return (
    <div>
      <Text fw={600}>{t(needsTwoSeniorOfficers(planned) ? 'case:turn.two-seniors' : 'check.second')}</Text>
      <TextList size="sm" items={codes.map((code) => reasonOf(code))} />
    </div>
  );
}

/** Says who signs alone on the person's own request, once the case is ready for that signature. */
function SingleSignature({ planned: { procedure, turn } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  if (procedure !== 'own-request' || !['decision', 'decision-again'].includes(turn.about)) return null;
  return <Text>{t(turn.whose === 'senior-officer' ? 'decision.senior-alone' : 'decision.officer-alone')}</Text>;
}

/** Shows earlier refusals and signatures, and what blocks the next signature. */
function DecisionSoFar({ planned, outlook: preview }: { readonly planned: PlannedReturn; readonly outlook: DecisionPreview }) {
  const { t } = useTranslation('case');
  const format = useFormat();
  return (
    <>
      {preview.refusals.map(({ refusedAt, reasons, unreadable, retracted }) => (
        <div key={refusedAt}>
          <Text fw={600}>{t('decision.refused-before', { when: format.time(refusedAt) })}</Text>
          {reasons !== null && <QuotedReasons reasons={reasons} />}
          {unreadable && <Text>{t('stop.unreadable')}</Text>}
          {retracted && <Text>{t('decision.refusal-retracted')}</Text>}
        </div>
      ))}
      {preview.refusals.length > 0 && <Text size="sm">{t('decision.after-refusal')}</Text>}
      {preview.question !== null && (
        <div>
          <Text fw={600}>{t('decision.question-open')}</Text>
          {preview.question.text !== null && <UserText text={preview.question.text} isQuoted />}
          {preview.question.unreadable && <Text>{t('stop.unreadable')}</Text>}
        </div>
      )}
      {preview.first !== null && <FirstSignature planned={planned} first={preview.first} />}
      {preview.step === 'first' && <SecondSignatureFor planned={planned} codes={preview.secondSignatureFor} />}
      {preview.step === 'first' && preview.secondSignatureFor.length === 0 && <SingleSignature planned={planned} />}
      <BlockingConditions planned={planned} outlook={preview} />
    </>
  );
}

interface DecisionPreviewProps {
  readonly planned: PlannedReturn;
  readonly children: (preview: DecisionPreview) => ReactNode;
}

function WithDecisionPreview({ planned, children }: DecisionPreviewProps) {
  const { t } = useTranslation('case');
  const { caseRef, state } = planned;
  const { inDoubt } = useSupportInDoubt(planned);
  const isDecidable = DECIDABLE.includes(state);
  const preview = api.useQuery('get', '/api/returns/{caseRef}/decision', { params: { path: { caseRef } } }, { enabled: isDecidable });
  if (!isDecidable) return <DecisionSummary planned={planned} otherwise={t('decision.none')} />;
  return (
    <Loaded query={preview}>
      {(found) => (
        <Stack>
          <DecisionSoFar planned={planned} outlook={withSupportInDoubt(found, inDoubt)} />
          {children(withSupportInDoubt(found, inDoubt))}
        </Stack>
      )}
    </Loaded>
  );
}

/** The decision form on the check page, for authorised users who signed in recently. */
export function DecisionPanel({ planned, onDone }: { readonly planned: PlannedReturn; readonly onDone: () => void }) {
  return (
    <WithDecisionPreview planned={planned}>
      {(preview) => (
        <>
          <ProveIdentity />
          <DecisionForm key={preview.step} planned={planned} outlook={preview} onDone={onDone} />
        </>
      )}
    </WithDecisionPreview>
  );
}

/** Shows the status of a pending decision. The decision itself is made on the check page, below everything that it relies on. */
export function Decision({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case', 'case-page']);
  const { caseRef, state } = planned;
  if (!DECIDABLE.includes(state)) return null;
  return (
    <Card id="decision" title={t('decision.title')}>
      <WithDecisionPreview planned={planned}>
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
      </WithDecisionPreview>
    </Card>
  );
}
