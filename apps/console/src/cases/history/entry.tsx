import { List, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import type { SuspensionCause } from '@safeguard/vocabulary/suspension-cause';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useCauses, useReasons } from '../../shared/reasons/reasons.js';
import { useSuspensionCause } from '../../shared/reasons/suspension-lines.js';
import { useMoney } from '../../shared/form/money.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { useTitles } from '../../shared/ui/titles.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { droppedFactsIn } from './dropped-facts.js';
import { changedAnswersOf } from './changed-answers.js';
import { CodeTitle } from './code-title.js';
import { findingOf } from './finding.js';
import { useKindLabel } from './kinds.js';
import { UpdatedAnswers } from './updated-answers.js';
import { QuotedReasons } from '../case/quoted-reasons.js';

export type Entry = components['schemas']['TimelineEntryDto'];

/** Returns the kind to display for an entry, where the stored action kind would mislead. */
export function kindOf({ kind, changed }: Entry): string {
  // Sending a proposal back with a question is stored as a retraction of its signature.
  if (kind === 'retract' && changed['reason'] === 'question') return 'question';
  if (kind === 'support-requested' && changed['provisional'] === true) return 'support-provisional';
  if (kind === 'support-requested' && changed['amendment'] === true) return 'support-amended';
  if (changed['fromRegister'] === true) return `${kind}-from-register`;
  if (kind === 'gate-check') return `gate-${changed['invalidSheet'] === true ? 'invalid-sheet' : String(changed['result'])}`;
  return kind === 'notify' && changed['understood'] === false ? 'not-understood' : kind;
}

/** What happened, in one sentence. */
export function useEntryTitle(): (entry: Entry) => string {
  const { t } = useTranslation('oversight');
  const labelOf = useKindLabel();
  return (entry) => {
    const found = findingOf(entry);
    return found === undefined ? labelOf(kindOf(entry)) : t(`found.${found}`);
  };
}

const textOf = (value: unknown): string | undefined => (typeof value === 'string' || typeof value === 'number' ? String(value) : undefined);
const listOf = (value: unknown): readonly string[] => (Array.isArray(value) ? value.map(String) : []);

/** The system places these holds, so they have no written reasons. */
const AUTOMATIC_HOLDS = ['same-person', 'papers-in-doubt', 'not-safe', 'warning', 'referral'];

/** Describes what an entry changed, as far as it can be put into words. The audit log has the rest. */
function useChanges() {
  const { t, i18n } = useTranslation(['history', 'terms', 'oversight', 'facts', 'corrections', 'case-page']);
  const reasonOf = useReasons();
  const causeOf = useCauses();
  const linesOf = useSuspensionCause();
  const titleOf = useTitles();
  const accountName = useAccountName();
  const { nameOf } = useFacts();
  const translateIfKnown = (key: string): string | undefined =>
    i18n.exists(key, { ns: 'history' }) ? t(key as 'outcome.upheld') : undefined;
  const consentIn = ({ code, given }: Entry['changed']): string[] =>
    typeof code === 'string' && typeof given === 'boolean'
      ? [`${t(`terms:${code as 'CN-01'}`)}: ${t(given ? 'oversight:consent.give' : 'oversight:consent.withdraw')}`]
      : [];
  const organisationName = useOrganisationName();
  const dangerIn = ({
    safety,
    retrafficking,
    action,
    organisation,
    adverse,
    notReached,
    stopped,
    condition,
  }: Entry['changed']): string[] => {
    const hasSigns = retrafficking === 'suspected' || retrafficking === 'confirmed';
    // Hide "Not known" beside a sign of re-trafficking, where it would read as doubt about that sign.
    const showsSafety = typeof safety === 'string' && safety !== 'safe' && !(hasSigns && safety === 'unknown');
    const isSafe = condition === 'safe' || (adverse === false && notReached !== true && stopped !== true);
    return [
      ...(isSafe ? [t('terms:safety.safe')] : []),
      ...(hasSigns ? [`${t('oversight:report.signs')}: ${t(`terms:signs.${retrafficking}`)}`] : []),
      ...(showsSafety ? [t(`terms:safety.${safety as 'harmed'}`)] : []),
      ...(typeof action === 'string' && action !== 'none'
        ? [`${t('oversight:report.action')}: ${t(`terms:action.${action as 'none'}`)}`]
        : []),
      ...(typeof organisation === 'string' ? [organisationName(organisation)] : []),
    ];
  };
  const replyIn = ({ organisation, reason }: Entry['changed']): string[] => [
    ...(typeof organisation === 'string' ? [organisationName(organisation)] : []),
    ...(typeof reason === 'string' ? [t(`terms:reason.${reason as 'other'}`)] : []),
  ];
  const money = useMoney();
  const amountIn = ({ amount, currency }: Entry['changed']): string[] =>
    typeof amount === 'number' && typeof currency === 'string' ? [money(amount, currency)] : [];
  const outcomeIn = (kind: string, outcome: string): string =>
    kind === 'record-protection' ? t(`terms:protection.${outcome as 'none'}`) : (translateIfKnown(`outcome.${outcome}`) ?? outcome);
  return ({ source, kind, changed }: Entry): string[] => {
    const [level, revision, outcome, check] = [changed['level'], changed['revision'], changed['outcome'], changed['kind']].map(textOf);
    const cause = (changed['suspensionCause'] ?? undefined) as SuspensionCause | undefined;
    const parent = textOf(changed['parentReturn']);
    const removed = textOf(changed['removedReturn']);
    const people = [changed['officer'], changed['deputy'], changed['team']].flatMap((who) => textOf(who) ?? []);
    return [
      ...consentIn(changed),
      ...amountIn(changed),
      ...(source === 'arrival' ? dangerIn(changed) : []),
      ...(level === undefined ? [] : [t(`terms:level.${level as 'high'}`)]),
      ...(cause === undefined ? listOf(changed['causes']).map(causeOf) : linesOf(cause)),
      ...AUTOMATIC_HOLDS.filter((cause) => cause === changed['cause']).map(causeOf),
      ...(check === undefined ? [] : [reasonOf(check)]),
      ...(outcome === undefined ? [] : [outcomeIn(kind, outcome)]),
      // Omit the services of a provisional request, which also lists needs that are merely not ruled out.
      ...(changed['provisional'] === true ? [] : listOf(changed['services'])).map((code) => titleOf(code)),
      ...(source === 'support' ? replyIn(changed) : []),
      ...listOf(changed['obstacles']).map((code) => reasonOf(code)),
      ...listOf(changed['kinds']).map((code) => reasonOf(code)),
      ...people.map((who) => accountName(who)),
      ...listOf(changed['corrected']).map((fact) => `${t('corrections:mark')}: ${nameOf(fact)}`),
      ...[...listOf(changed['unread']), ...listOf(changed['declined'])].map((fact) => nameOf(fact)),
      ...droppedFactsIn({ changed }).map((fact) => `${t('case-page:dropped')}: ${nameOf(fact)}`),
      ...(changed['identity'] === 'corrected' ? [t('corrections:identity')] : []),
      ...listOf(changed['happenedAgain']).map((fact) => `${t('facts:happenedAgain')}: ${nameOf(fact)}`),
      ...(changed['referredForProtection'] === true ? [t('case-page:referred')] : []),
      ...(parent === undefined ? [] : [t('parent', { reference: caseNumberOf(parent) })]),
      ...(removed === undefined ? [] : [caseNumberOf(removed)]),
      ...(revision === undefined ? [] : [t('revision', { revision })]),
    ];
  };
}

/** Shows who made an entry, when and why, and what it changed. */
export function EntryDetail({ entry }: { readonly entry: Entry }) {
  const { t } = useTranslation(['history', 'terms', 'case-page']);
  const format = useFormat();
  const changesOf = useChanges();
  const accountName = useAccountName();
  const { source, whose, recordedBy, happenedAt, reasons, answers, retractedBy, onBehalfOf } = entry;
  const isByPerson = source === 'act' || whose === 'partner' || whose === 'authority';
  const who = t(`terms:who.${isByPerson ? (whose as 'officer') : 'system'}`);
  const { own, bySystem } = changedAnswersOf(entry);
  const changes = changesOf(entry);
  return (
    <>
      <SideNote>
        {[
          format.time(happenedAt),
          recordedBy === null || recordedBy.startsWith('system|') ? who : `${who} (${accountName(recordedBy)})`,
        ].join(' · ')}
      </SideNote>
      {typeof onBehalfOf === 'string' && <Text size="sm">{t('case-page:on-behalf', { who: onBehalfOf })}</Text>}
      {changes.length > 0 && <Text size="sm">{changes.join(' · ')}</Text>}
      <UpdatedAnswers facts={own} />
      <UpdatedAnswers facts={bySystem} isBySystem />
      {reasons !== null && <QuotedReasons size="sm" reasons={reasons} />}
      {answers !== null && answers.length > 0 && (
        <List size="sm">
          {answers.map(({ code, text }) => (
            <List.Item key={code}>
              {code === 'question' ? t('answer-to-question') : <CodeTitle code={code} />}: {text}
            </List.Item>
          ))}
        </List>
      )}
      {retractedBy !== null && <Text size="sm">{t('taken-back')}</Text>}
    </>
  );
}
