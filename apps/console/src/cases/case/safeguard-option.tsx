import { Anchor, Button, Stack, Text } from '@mantine/core';
import { FACTS, T_13_DAYS } from '@safeguard/vocabulary/facts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useConcerned } from '../travellers/who-travels.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { isAuthority } from '../officer/worklist-filter.js';
import { AskByLink } from './ask-by-link.js';
import { AnswersForm } from './answers-form.js';
import { Asked, askedFor, CONSENT, papersBehind, saidIn, unknownIn, useAnswers } from './safeguard-questions.js';
import type { Step } from './easiest-options.js';
import { EvidenceForm, SENIOR_NOTE } from './evidence-form.js';
import type { PlannedReturn } from './planned-return.js';

/** Whoever may put a document on file; a monitor only reads. */
const MAY_RECORD = new Set(['officer', 'senior-officer', 'identifier', 'representative', 'guardian', 'counsellor']);
/** Where on the page the others are done. */
const DONE_IN: Readonly<Record<string, string | undefined>> = { 'confirm-support': 'support', 'set-travel-window': 'facts' };

interface PaperProps {
  readonly planned: PlannedReturn;
  readonly kind: string;
  readonly safeguard: string;
  readonly notBefore: string | undefined;
}

function Paper({ planned, kind, safeguard, notBefore }: PaperProps) {
  const { t } = useTranslation('case');
  const { nameOf } = useFacts();
  const format = useFormat();
  const { roles } = useMe();
  const [isOpen, setOpen] = useState(false);
  const mayRecord = roles.some((role) => MAY_RECORD.has(role)) && (kind !== SENIOR_NOTE || roles.includes('senior-officer'));
  const dated = notBefore === undefined ? '' : t('step.not-before', { day: format.day(notBefore) });
  const { state, evidence, facts } = planned;
  const answersThis = ({ safeguards }: (typeof evidence)[number]): boolean => safeguards === null || safeguards.includes(safeguard);
  const onFile = evidence.findLast((each) => each.counts && each.kind === kind && each.outcome === 'favourable' && answersThis(each));
  const whose = useConcerned(planned)(onFile ?? { persons: null });
  const needsGuardian = kind === CONSENT && facts['isChild'] !== 'no';
  if (!mayRecord)
    return (
      <Text size="sm">
        {t('step.obtain')} {nameOf(kind)} {dated}
      </Text>
    );
  return (
    <>
      {isOpen ? (
        <EvidenceForm planned={planned} kind={kind} safeguard={safeguard} autoFocus onDone={() => setOpen(false)} />
      ) : (
        <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
          <span>
            {t('evidence.record')} {nameOf(kind)}
          </span>
        </Button>
      )}
      {dated !== '' && <Text size="sm">{dated}</Text>}
      {needsGuardian ? (
        <Text size="sm">{t(facts['isChild'] === 'yes' ? 'step.guardian-of-child' : 'step.guardian')}</Text>
      ) : (
        // One that was saved a moment ago may be all that was missing.
        onFile !== undefined &&
        state !== 'under-review' && (
          <Text size="sm">
            {t('step.on-file', { day: format.day(onFile.validFrom) })} {whose !== undefined && `(${whose})`}
          </Text>
        )
      )}
      {isOpen && isAuthority(roles) && <AskByLink planned={planned} kind={kind} />}
    </>
  );
}

/** What is done elsewhere, with the way there. */
function Elsewhere({ step: { kind, services = [] } }: { readonly step: Step }) {
  const { t } = useTranslation('case');
  const { nameOf } = useFacts();
  const place = DONE_IN[kind];
  const names = services.map(({ code }: { readonly code?: string }) => nameOf(code ?? '')).join(' / ');
  const text = `${t(`step.${kind as 'obtain'}`)}${names === '' ? '' : `: ${names}`}`;
  return place === undefined ? (
    <Text size="sm">{text}</Text>
  ) : (
    <Anchor size="sm" href={`#${place}`}>
      {text}
    </Anchor>
  );
}

/** An act that is under way: whoever ends it, nobody answers it here. How it ended is said where the fact is on record. */
function Awaited({ planned, step: { fact = '', now = '', by = [] } }: { readonly planned: PlannedReturn; readonly step: Step }) {
  const { t } = useTranslation(['case', 'facts']);
  const { nameOf, answerOf, whoOf } = useFacts();
  const mayAnswer = isAuthority(useMe().roles);
  const isDerived = by.includes('system');
  const who = by.map((each) => whoOf(each)).join(comma());
  return (
    <div>
      <Text size="sm">
        {t('step.await')} {nameOf(fact)}. {t('step.now', { answer: answerOf(now) })}{' '}
        {isDerived ? t('step.time-to-decide', { days: T_13_DAYS }) : t('step.by', { by: who })}
      </Text>
      {mayAnswer && !isDerived && (
        <Anchor size="sm" href={`#${saidIn(fact, planned) ?? 'facts'}`}>
          {t('facts:said-there')}
        </Anchor>
      )}
    </div>
  );
}

interface Props {
  readonly planned: PlannedReturn;
  readonly safeguard: string;
  readonly way: readonly Step[];
}

/** A way to satisfy a safeguard, to be gone here: what nobody knows is answered, what is missing is recorded. */
export function SafeguardOption({ planned, safeguard, way }: Props) {
  const { t } = useTranslation('case');
  const { nameOf, whoOf } = useFacts();
  const mayAnswer = isAuthority(useMe().roles);
  const unknown = unknownIn(way, planned);
  const awaited = way.flatMap(({ kind, fact }) => (kind === 'await' ? (fact ?? []) : []));
  const { isTyped, isSaving, error, save, ...said } = useAnswers(
    planned,
    unknown.map((fact) => askedFor(fact, planned)),
  );
  const behind = [...unknown, ...awaited].flatMap((fact) => papersBehind(fact, planned));
  const papers = new Map(behind.map((kind) => [kind, undefined as string | undefined]));
  for (const { kind, evidence, notBefore } of way) if (kind === 'obtain' && evidence !== undefined) papers.set(evidence, notBefore);
  const about = (fact: string): string => {
    const asked = askedFor(fact, planned);
    if (fact === 'timeToDecide') return t('step.time-to-decide', { days: T_13_DAYS });
    return asked === undefined ? '' : t('step.by', { by: FACTS[asked].by.map((each) => whoOf(each)).join(comma()) });
  };
  return (
    <Stack gap="sm" maw={640}>
      {mayAnswer && unknown.length > 0 && (
        <AnswersForm isTyped={isTyped} isSaving={isSaving} send={save}>
          {unknown.map((fact) => (
            <Asked key={fact} planned={planned} fact={fact} about={about(fact)} {...said} />
          ))}
          {error !== null && <ProblemNotice error={error} isWrite />}
        </AnswersForm>
      )}
      {!mayAnswer &&
        unknown.map((fact) => (
          <Text key={fact} size="sm">
            {t('step.establish')} {nameOf(fact)}
          </Text>
        ))}
      {way.map((step) => step.kind === 'await' && <Awaited key={step.fact} planned={planned} step={step} />)}
      {[...papers].map(([kind, notBefore]) => (
        <Paper key={kind} planned={planned} kind={kind} safeguard={safeguard} notBefore={notBefore} />
      ))}
      {way
        .filter(({ kind }) => kind in DONE_IN || kind === 'complete-profile')
        .map((step) => (
          <Elsewhere key={step.kind} step={step} />
        ))}
    </Stack>
  );
}
