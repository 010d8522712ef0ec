import { Injectable } from '@nestjs/common';
import { dayOf, SIDES } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import type { RecordedAct } from '../../case/act/act.service.js';
import { CaseActService, changedSince } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import { endedConsentAlerts } from '../../case/disclosure/deletion-notices.service.js';
import { suspendApproval } from '../../case/state/approval-suspension.service.js';
import { RefusalRevisionService } from '../revision/refusal-revision.service.js';
import { inTransitAlerts, returnConsentWithdrawnAlerts, withWithdrawal } from '../revision/case-alerts.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { NO_PATCH } from '../revision/read-patch.js';
import type { ReturnPatch } from '../revision/read-patch.js';
import { RevisionService } from '../revision/revision.service.js';
import { AUTHORITY } from '../revision/retraction-rules.service.js';
import { consentFacts } from '../../person/consent-facts.js';
import type { ConsentDto } from './consent.dto.js';
import {
  activeRefusals,
  findRefusal,
  insertConsent,
  isChild,
  isConsentMissing,
  isErased,
  isEverybodyErased,
  isForPresentCountry,
  isGuardianRemovedSince,
  isLatestStatement,
  wasConsentWithdrawn,
} from './person.queries.js';
import type { ConsentRow } from './person.queries.js';
import { withdrawalAlerts } from '../../case/disclosure/withdrawal-alerts.js';

type ConsentAnswer = CaseAnswer & { readonly consentId: string; readonly wordsLost: boolean; readonly changed: boolean };

interface ConsentRequest {
  readonly caller: Caller;
  readonly snapshot: CaseSnapshot;
  readonly dto: ConsentDto;
  readonly isFollowed: boolean;
  readonly now: Date;
}

/** A request whose case action is recorded, and whose consent row is not stored yet. */
interface ConsentEntry extends ConsentRequest {
  readonly role: 'principal' | 'accompanying';
  readonly recorded: RecordedAct;
  readonly row: ConsentRow;
  readonly details: ReturnPatch['act'];
  /** The case is closed, and everybody on it is erased. */
  readonly isCaseErased: boolean;
}

const RIGHT = 'return.consent';

const changesNoFact = ({ facts, consentTakenBack }: ReturnPatch): boolean =>
  Object.keys(facts).length === 0 && consentTakenBack === undefined;

/** The roles that may give consent: the person and those who represent them. */
const CONSENTING_ROLES: readonly string[] = ['person', ...SIDES.person];

/** Requires a consent recorded by the authority to state who gave it and in which document it is signed. A refusal needs neither detail. */
function requireConsentSource({ roles }: Caller, { given, whose, document = '' }: ConsentDto): void {
  if (!given || !roles.some((role) => AUTHORITY.includes(role))) return;
  const problems = [
    ...(CONSENTING_ROLES.includes(whose ?? '')
      ? []
      : [{ pointer: '#/whose', rule: 'is-in', detail: `must state whose decision it is: ${CONSENTING_ROLES.join(', ')}` }]),
    ...(document.trim() === ''
      ? [{ pointer: '#/document', rule: 'document-required', detail: 'must give the reference of the consent form' }]
      : []),
  ];
  if (problems.length > 0) throw new FieldProblems(problems);
}

const isFromGuardian = ({ roles }: Caller, whose: ConsentDto['whose']): boolean =>
  whose === undefined ? roles.includes('guardian') : whose === 'guardian';

/**
 * A child's consent must come from the guardian (docs/concepts/consent.md). After departure, a child may have no guardian nearby. The
 * child's own consent is then enough for support, but not for informing the State (CN-03).
 */
async function requireGuardianConsent(
  tx: Tx,
  caller: Caller,
  { returnId, departure }: CaseSnapshot,
  { given, whose, code, personRef }: ConsentDto,
): Promise<void> {
  if (!given || isFromGuardian(caller, whose) || (departure !== null && code !== 'CN-03')) return;
  if (await isChild(tx, returnId, personRef))
    throw invalidField(
      '#/whose',
      'guardian-required',
      'must be guardian: a child’s consent comes from the guardian, or a parent in that role',
    );
}

/**
 * Rejects a guardian's consent that is entered after the guardian's removal. The consent would restore the fact that the removal cleared,
 * and would end a refusal.
 */
async function rejectConsentFromRemovedGuardian(tx: Tx, caller: Caller, row: ConsentRow, { whose }: ConsentDto): Promise<void> {
  if (row.given && isFromGuardian(caller, whose) && (await isGuardianRemovedSince(tx, row)))
    throw invalidField('#/happenedAt', 'consent-anew', 'the guardian has since been removed (EV-19): obtain new consent');
}

/**
 * Rejects consent to inform the destination authorities (CN-03) if the destination is not the one that the caller saw. Consent accepted for
 * another country would still end the person's refusal.
 */
async function rejectConsentForAnotherCountry(tx: Tx, snapshot: CaseSnapshot, row: ConsentRow, { readCountry }: ConsentDto): Promise<void> {
  if (row.code !== 'CN-03' || !row.given) return;
  if (typeof readCountry === 'string' && readCountry !== snapshot.current?.destinationCountry) throw changedSince(snapshot);
  if (!(await isForPresentCountry(tx, row)))
    throw invalidField(
      '#/happenedAt',
      'another-country',
      'the destination was a different country at that time: obtain consent for the current one',
    );
}

/**
 * Rejects consent that predates a refusal under the person's former reference. It would be the only statement under the new reference, and
 * would count. A date is required, because undated consent would count as today's.
 */
function rejectConsentBeforeRefusal({ happenedAt }: ConsentDto, { at }: ConsentRow, refusedAt: Date): void {
  if (typeof happenedAt !== 'string')
    throw invalidField('#/happenedAt', 'dated-after-no', 'is required because consent was previously refused');
  if (at <= refusedAt)
    throw new Problem('word-of-the-person', 409, 'The person has refused since this consent was given. Obtain new consent.');
}

/**
 * Drops the fields that would restore erased data. A refusal still counts on the person's linked cases. It is therefore accepted without
 * its free text, for which no encryption key is left.
 */
function forErasedCase({ onBehalfOf: _for, language: _in, ...statement }: ConsentDto): ConsentDto {
  const { document: _document, interpreter: _interpreter, ...bare } = statement;
  return statement.given ? statement : bare;
}

/**
 * Records each consent separately, at any time and through any channel. A withdrawal is a new statement, never an edit
 * (docs/concepts/consent.md).
 */
@Injectable()
export class ConsentService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly revisions: RevisionService,
    private readonly bare: RefusalRevisionService,
  ) {}

  /**
   * Records a consent or refusal, and revises the facts in the same transaction. Throws `not-found` (404) for a person of another case.
   * Throws `word-of-the-person` (409) if the authority records consent after a refusal.
   */
  record(caller: Caller, caseRef: string, dto: ConsentDto): Promise<ConsentAnswer> {
    requireConsentSource(caller, dto);
    const record = () => this.transactions.answer(caller, (tx) => this.recordWithin(tx, caller, caseRef, dto));
    return this.cases.withKeys(caller, { caseRef, right: RIGHT }, record);
  }

  /**
   * Records a consent or refusal inside a larger transaction.
   * @param isFollowed the caller replays every later statement in order, so this one counts whatever its date
   */
  async recordWithin(
    tx: Tx,
    caller: Caller,
    caseRef: string,
    dto: ConsentDto,
    { isFollowed = false }: { readonly isFollowed?: boolean } = {},
  ): Promise<ConsentAnswer> {
    let before = 0;
    const answer = await this.cases.performWithin(tx, caller, { caseRef, right: RIGHT }, async (_, snapshot, now) => {
      before = snapshot.revision;
      const { given, personRef, code, happenedAt } = dto;
      // Looks for an identical dated refusal, because resending it must not suspend an approval that rests on a later consent.
      const known =
        given || typeof happenedAt !== 'string' ? undefined : await findRefusal(tx, snapshot.returnId, personRef, code, happenedAt);
      if (known !== undefined) return { result: { consentId: known, wordsLost: false } };
      const entry = await this.recordAction(tx, { caller, snapshot, dto, isFollowed, now });
      const alerts = await (dto.given ? this.recordConsent(tx, entry) : this.recordRefusal(tx, entry));
      return { result: { consentId: entry.row.consentId, wordsLost: entry.recorded.wordsLost }, alerts };
    });
    return { ...answer, changed: answer.revision > before };
  }

  /** Runs the steps common to consent and refusal: finds the person, records the case action and prepares the consent row. */
  private async recordAction(tx: Tx, request: ConsentRequest): Promise<ConsentEntry> {
    const { caller, snapshot, dto, isFollowed } = request;
    const isCaseErased = snapshot.closedAt !== null && (await isEverybodyErased(tx, snapshot.returnId));
    const accepted = isCaseErased ? forErasedCase(dto) : dto;
    const { personRef, code, given, textVersion, language, interpreter, readCountry: _read, ...details } = accepted;
    const role = await this.cases.roleOf(tx, snapshot, personRef);
    if (role === undefined) throw new Problem('not-found', 404, 'There is no such person on this case.');
    if (!isFollowed) await requireGuardianConsent(tx, caller, snapshot, dto);
    const recorded = await this.acts.record(tx, snapshot, {
      kind: 'record-consent',
      caller,
      right: RIGHT,
      details,
      text: { interpreter },
      urgent: !given,
      payload: { code, given, personRef },
    });
    const row: ConsentRow = {
      consentId: newId(),
      personRef,
      code,
      given,
      returnId: snapshot.returnId,
      textVersion: textVersion ?? null,
      language: language ?? null,
      // Caps a consent's time at the time of recording. Otherwise consent dated by a fast clock would outrank a refusal made a minute
      // later.
      at: given && recorded.happenedAt > recorded.recordedAt ? recorded.recordedAt : recorded.happenedAt,
      actId: recorded.actId,
    };
    return { ...request, role, recorded, row, details, isCaseErased };
  }

  /** Consent is stored only if every check passes and its revision can be made. Returns the messages to send. */
  private async recordConsent(tx: Tx, entry: ConsentEntry): Promise<readonly object[]> {
    const { caller, snapshot, dto, isFollowed, now, recorded, row } = entry;
    await rejectConsentForAnotherCountry(tx, snapshot, row, dto);
    if (!isFollowed) await rejectConsentFromRemovedGuardian(tx, caller, row, dto);
    const refusals = (await activeRefusals(tx, row)).filter(({ source, at }) => source !== 'own' || at <= row.at);
    const former = refusals.find(({ source }) => source === 'former-entry');
    if (former !== undefined) rejectConsentBeforeRefusal(dto, row, former.at);
    const endsRefusalHere = refusals.some(({ source }) => source !== 'linked-case');
    await insertConsent(tx, row);
    // Raises an alert (AL-35) for consent that follows a refusal, so that someone outside the authority checks it, regardless of who
    // recorded it.
    const reviewAlerts =
      refusals.length > 0 ? [raisedAlert('AL-35', snapshot, { at: now, subject: subjectOf(recorded.actId), reasons: [row.code] })] : [];
    const patch = await this.patchOf(tx, entry);
    if (changesNoFact(patch)) return reviewAlerts;
    const revising = { right: RIGHT, kind: 'revise', isRefusal: false, isAfterRefusal: isFollowed || endsRefusalHere } as const;
    const { alerts = [] } = await this.revisions.change(tx, caller, snapshot, revising, patch, now);
    return [...alerts, ...reviewAlerts];
  }

  /** A refusal is always stored, even if keys are unavailable or its revision fails. Returns the messages to send. */
  private async recordRefusal(tx: Tx, entry: ConsentEntry): Promise<readonly object[]> {
    const { caller, snapshot, isFollowed, now, recorded, row, role, details, isCaseErased } = entry;
    await insertConsent(tx, row);
    if (row.code === 'CN-01') await this.applyWithdrawal(tx, snapshot, recorded, row, role);
    const patch = await this.patchOf(tx, entry);
    // The facts of an erased case are no longer updated, and no new key is created for them.
    const needsNoRevision = changesNoFact(patch) || isCaseErased || (snapshot.closedAt !== null && (await isErased(tx, snapshot.returnId)));
    const revising = { right: RIGHT, kind: 'revise', isRefusal: true, isAfterRefusal: isFollowed } as const;
    const alerts = needsNoRevision ? [] : await this.revisions.changeByRefusal(tx, caller, snapshot, revising, patch, now);
    if (row.code === 'CN-01') {
      if (alerts === null) await this.suspendForWithdrawal(tx, snapshot, now);
      return withWithdrawal(alerts ?? inTransitAlerts(snapshot, ['SG-23'], now), returnConsentWithdrawnAlerts(snapshot, now));
    }
    // Records a minimal revision if the full revision failed. The guard reads a refusal of the return (CN-01) directly, but the review and
    // the partners learn of other refusals only through the facts.
    if (alerts === null) await this.bare.record(tx, snapshot, { caller, right: RIGHT, details }, { facts: patch.facts }, now);
    const here = withWithdrawal(alerts ?? [], withdrawalAlerts(snapshot, row.code, now));
    return [...here, ...(await endedConsentAlerts(tx, [snapshot.returnId], now))];
  }

  private async patchOf(tx: Tx, { snapshot, isFollowed, row, role, details }: ConsentEntry): Promise<ReturnPatch> {
    const counts = isFollowed || (await isLatestStatement(tx, row));
    return { ...NO_PATCH, ...(await this.changesFromStatement(tx, row, role, snapshot, counts)), act: details };
  }

  /**
   * Applies a consent withdrawal, so that neither an earlier consent check (G-11) nor an approval that rests on the consent allows travel.
   */
  private async applyWithdrawal(
    tx: Tx,
    snapshot: CaseSnapshot,
    recorded: RecordedAct,
    { personRef, at }: ConsentRow,
    role: 'principal' | 'accompanying',
  ): Promise<void> {
    const recheck = { recheck_id: newId(), kind: 'consent', outcome: 'fails', person_ref: personRef, checked_at: at };
    await this.acts.effect(tx, snapshot, recorded, 'recheck', recheck);
    const reliesOnConsent = snapshot.current?.ownWish === true || role === 'accompanying';
    if (reliesOnConsent) await this.suspendForWithdrawal(tx, snapshot, recorded.recordedAt);
  }

  /** A withdrawal of consent suspends the approval at once, even if the facts cannot be revised. */
  private async suspendForWithdrawal(tx: Tx, snapshot: CaseSnapshot, at: Date): Promise<void> {
    if (snapshot.departure === null) await suspendApproval(tx, snapshot, ['G-11', 'SG-23'], at);
  }

  /**
   * Returns the changes that the statement makes to the return. An older statement never overrides a newer one. Renewed consent counts only
   * with its informed consent record (EV-12). A withdrawal by any traveller is a separate finding.
   */
  private async changesFromStatement(
    tx: Tx,
    row: ConsentRow,
    role: 'principal' | 'accompanying',
    { returnId, current }: CaseSnapshot,
    counts: boolean,
  ): Promise<Pick<ReturnPatch, 'facts' | 'consentTakenBack'>> {
    const { code, given, personRef, at } = row;
    const refusesReturn = code === 'CN-01' && !given;
    const withdrawal = refusesReturn && current?.ownWish === true ? { consentTakenBack: { saidOn: dayOf(at), persons: [personRef] } } : {};
    if (role !== 'principal' || !counts) return { ...withdrawal, facts: {} };
    const lacksConsentRecord = code === 'CN-01' && given && (await isConsentMissing(tx, returnId));
    if (refusesReturn && !(await wasConsentWithdrawn(tx, returnId))) return { ...withdrawal, facts: { consentStatus: 'refused' } };
    return { ...withdrawal, facts: lacksConsentRecord ? {} : consentFacts(code, given) };
  }
}
