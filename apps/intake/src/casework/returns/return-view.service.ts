import { Injectable } from '@nestjs/common';
import { caseNumberOf, dayOf } from '@safeguard/contracts';
import type { Role } from '@safeguard/contracts';
import { isShown, purposeOf, rolesFor } from '@safeguard/identity';
import type { Act, Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { changeTokensOf } from '../../case/act/change-tokens.service.js';
import { notFound, requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { activeObjections } from '../../case/clearance/clearance.js';
import { consentObstacles } from '../../decision/approval/signing.service.js';
import { visibleFacts, isFactVisibleTo, visiblePerson } from '../../person/facts/who-may-set.js';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { ActText, Identity } from '../../vault/identity-vault/encrypted-values.js';
import { NAMES_AND_CONTACT, partsOf } from '../../person/identity/identity.js';
import { retractableBy } from '../retraction/retractable.service.js';
import { warningActs, warningViews } from '../../case/state/warnings.service.js';
import { stopsOf } from '../../case/state/active-stops.service.js';
import type { CaseSnapshot, Halt } from '../../case/state/case-snapshot.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import type { DerivedCase } from '../../case/state/case-state.service.js';
import { outdatedEvidence } from '../../registration/evidence/evidence-on-file.js';
import { isForPlan } from '../../registration/evidence/evidence-scope.js';
import { filledFacts, referralOwnedFacts } from '../../registration/referral-fill/filled.js';
import { codedCases } from '../../registration/revision/case-file.service.js';
import type { StoredCase } from '../../registration/revision/stored-case.js';
import type { TaskFile } from '../tasks/task-file.js';
import { taskFilesOf } from '../tasks/task-files.service.js';
import { progressOf } from '../tasks/task-list.js';
import { statusOf } from './case-status.js';
import { openSafeguardsView } from './open-safeguards-view.js';
import { procedureView } from './procedure-view.js';
import { reviewView, supportView } from './other-services-view.js';
import { asAtDeparture, deriveState } from '../../case/state/return-state.js';
import type { DerivedState } from '../../case/state/return-state.js';
import type { EvidenceRecordView, IdentityView, ReturnView } from './return-view.dto.js';
import { recordView, loadDetail, loadFamilyAdults, loadEncrypted, nextStepActors } from './return-view.queries.js';
import { liftedStopsOf, stopViews } from './stop-view.service.js';
import type { DetailRow } from './return-view.queries.js';
import { retractableByExternalUser } from '../../registration/revision/retraction-rules.service.js';
import { suspensionCauseFor } from './suspension-cause-view.service.js';
import { consentTurn, GOING_AHEAD, taskTurn, whoseTurn } from '../../case/state/whose-turn.js';
import type { Turn } from '../../case/state/whose-turn.js';
import { isTurnOf } from '../../case/state/your-turn.js';
import { stageOf } from './stage.js';

const iso = (at: Date): string => at.toISOString();
const bytes = (text: string): Buffer => Buffer.from(text, 'base64');

/** Undefined for a draft, and for a reader who may not see the case's revisions. */
type Detail = (StoredCase & DetailRow) | undefined;

/** A subject access export contains the data visible to the data protection officer, who also handles these requests. */
const EXPORT_ROLES: readonly Role[] = ['dpo'];

/** Reads returns, limited to what the caller's organisation and roles may see (docs/concepts/data-protection.md). */
@Injectable()
export class ReturnViewService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** Returns the current view of one return, and audits the read. Throws 404 `not-found`, also if access is denied. */
  async get(caller: Caller, caseRef: string, right: Act = 'return.read'): Promise<ReturnView> {
    const { returnId, sealed, viewWith } = await this.transactions.byKey.run(caller, async (tx) => {
      const found = await requireVisibleCase(tx, caller, caseRef, right);
      const [snapshot] = await this.states.load(tx, [found.returnId]);
      if (snapshot === undefined) throw notFound();
      const now = this.clock.now();
      const derived = deriveState(snapshot, now);
      const step = whoseTurn(snapshot, derived, now);
      const cases = await codedCases(tx, [found.returnId]);
      const file = (await taskFilesOf(tx, cases, now)).get(found.returnId);
      const { status, progress, turn } = await situationOf(tx, { snapshot, derived }, file, step, now);
      const next = { turnOf: turn.whose, ...(await nextStepActors(tx, found.returnId, step.about, caller.userId)) };
      const yourTurn = isTurnOf({ userId: caller.userId, roles: found.roles }, next);
      const haltsForOthers = await holdsBarredTo(tx, snapshot, caller.userId);
      const roles = right === 'person.export' ? EXPORT_ROLES : found.roles;
      const isOwn = right === 'return.read' && isShown('return.own-notes', roles);
      const stops = right === 'return.read' ? await stopsOf(tx, snapshot) : [];
      const lifted = right === 'return.read' ? await liftedStopsOf(tx, found.returnId, derived.state) : [];
      const shownStops = stopViews(stops, lifted, { organisation: caller.organisation, roles });
      const warnings = snapshot.warnings === undefined ? [] : await warningActs(tx, found.returnId);
      const readsWarnings = isShown('return.warning-text', roles);
      const warningTexts = warnings.filter(({ kind }) =>
        kind === 'end-stop' ? isShown('timeline.reasons-of-decisions', roles) : readsWarnings,
      );
      // Reads the change tokens before the data that they cover. Relatives' cases are not locked, and no token may be newer than the data
      // shown.
      const marks = isOwn ? await changeTokensOf(tx, snapshot, { state: derived.state, stops, reader: caller.userId }) : [];
      const stored = cases.get(found.returnId);
      const row = await loadDetail(tx, found.returnId);
      const detail = stored && row && { ...stored, ...row };
      await recordView(tx, found.returnId, caller.userId, now);
      const auditEntry = { action: 'return.read', caller, subject: caseRef, detail: { purpose: purposeOf(found.roles) } };
      await recordAudit(tx, auditEntry, now);
      const party = await partyView(tx, found.returnId, detail, roles);
      const lodged = (detail?.objections ?? []).map(({ actId }) => actId);
      const retractable = await retractableBy(tx, caller, found, lodged);
      const grounds = isShown('timeline.reasons-of-decisions', roles) ? (detail?.objections ?? []) : [];
      const records = isShown('return.evidence-document', roles) ? (detail?.evidenceDetails ?? []) : [];
      const written = [...grounds, ...records.map(({ evidenceId, document }) => ({ actId: evidenceId, sealed: document }))];
      const sealed = written.map(({ actId, sealed: text }) => ({ actId, sealed: text === null ? null : bytes(text) }));
      const mayFileEvidence = !isOwn && rolesFor('return.evidence').some((role) => roles.includes(role));
      const ownEvidence = mayFileEvidence ? await retractableByExternalUser(tx, caller, found.returnId, detail?.evidence ?? []) : [];
      const viewWith = (texts: ReadonlyMap<string, ActText>): ReturnView => ({
        ...view(snapshot, asAtDeparture(snapshot, derived), detail, texts, { roles, retractable }),
        status,
        progress,
        turn,
        yourTurn,
        haltsForOthers,
        party,
        marks,
        ownEvidence,
        stage: stageOf(derived.state, turn.codes.includes('T-09')),
        ...shownStops.viewWith(texts),
        warnings: warningViews(warnings, texts, readsWarnings),
      });
      return { returnId: found.returnId, sealed: [...sealed, ...shownStops.sealed, ...warningTexts], viewWith };
    });
    // Decryption happens after the transaction, so that the case is not locked during a call to the key service.
    return viewWith(await this.vault.decryptReadableTexts(returnId, sealed));
  }

  /** Returns a case's identity data (class A), limited to what each role on the case may see. Every read is audited with its purpose. */
  identity(
    caller: Caller,
    caseRef: string,
    purpose: string,
    right: Act = 'return.read-identity',
    withRemoved = false,
  ): Promise<IdentityView> {
    return this.transactions.run(caller, async (tx) => {
      const found = await requireVisibleCase(tx, caller, caseRef, right);
      const roles = right === 'person.export' ? EXPORT_ROLES : found.roles;
      const sealed = await loadEncrypted(tx, found.returnId, withRemoved || isShown('identity.former-persons', roles));
      await recordAudit(tx, { action: 'return.read-identity', caller, subject: caseRef, detail: { purpose } }, this.clock.now());
      if (sealed === undefined) return { caseRef, persons: [], placesOfRisk: [], issuers: [], disclosures: {} };
      const personRefs = sealed.persons.map(({ personRef }) => personRef);
      const vault = await this.vault.openCase(found.returnId, personRefs);
      const { disclosure, disclosureRevision } = sealed;
      const shown = (whole: Identity): Identity =>
        isShown('identity.birth-and-papers', roles) ? whole : partsOf(whole, NAMES_AND_CONTACT);
      const places = isShown('identity.places-of-risk', roles) ? sealed.places : null;
      const issuers = isShown('identity.issuers', roles) ? sealed.issuers : null;
      const disclosures =
        disclosure === null || disclosureRevision === null || !isShown('identity.disclosures', roles)
          ? {}
          : unlessLost(() => vault.decrypt(`disclosure:${found.returnId}:${String(disclosureRevision)}`, disclosure));
      return {
        caseRef,
        persons: sealed.persons.map(({ takenOff, sealed: text, firstNames, firstBirthDate, ...person }) => {
          const { personRef } = person;
          const first = (): Identity => ({
            ...(firstNames === null ? {} : { names: vault.decrypt(`names:${personRef}`, bytes(firstNames)) }),
            ...(firstBirthDate === null ? {} : { birthDate: vault.decrypt(`born:${personRef}`, bytes(firstBirthDate)) }),
          });
          const isCorrected = (firstNames ?? firstBirthDate) !== null && isShown('identity.former-persons', roles);
          const open = () => ({
            ...person,
            identity: text === null ? null : shown(vault.decrypt(`person:${personRef}`, bytes(text))),
            ...(isCorrected ? { beforeCorrection: first() } : {}),
          });
          // A lost key is tolerated only for a removed traveller. A current traveller must be recorded again, because no document may be
          // produced without their name.
          return takenOff ? (unlessLost(open) ?? { ...person, identity: null, unreadable: true }) : open();
        }),
        placesOfRisk: (places ?? []).map(({ id, place, sealed: text }) => {
          const reason = text === null ? null : unlessLost(() => vault.decrypt(`place-of-risk:${id}`, bytes(text)));
          return reason === undefined ? { place, reason: null, unreadable: true } : { place, reason };
        }),
        issuers: (issuers ?? []).map(({ evidenceId, kind, sealed: text }) => ({
          evidenceId,
          kind,
          ...(unlessLost(() => vault.decrypt(`issuer:${evidenceId}`, bytes(text))) ?? { unreadable: true }),
        })),
        disclosures: disclosures ?? { unreadable: true },
      };
    });
  }
}

function view(
  snapshot: CaseSnapshot,
  derived: DerivedState,
  detail: Detail,
  texts: ReadonlyMap<string, ActText>,
  { roles, retractable }: { readonly roles: readonly Role[]; readonly retractable: readonly string[] },
): Omit<
  ReturnView,
  | 'stage'
  | 'status'
  | 'progress'
  | 'turn'
  | 'yourTurn'
  | 'haltsForOthers'
  | 'party'
  | 'marks'
  | 'stops'
  | 'liftedStops'
  | 'warnings'
  | 'ownEvidence'
> {
  const own = isShown('return.own-notes', roles);
  const facts = detail?.facts ?? {};
  const seesAll = isShown('return.all-facts', roles);
  const { review, supportRequest, afterRefusal: since } = snapshot;
  return {
    caseRef: snapshot.caseRef,
    caseNumber: caseNumberOf(snapshot.caseRef),
    authority: snapshot.organisation,
    revision: snapshot.revision,
    state: derived.state,
    reasons: derived.reasons,
    ...procedureView(snapshot.procedureReasons, roles, seesAll),
    since: iso(snapshot.stored.since),
    dueOn: derived.dueAt === null ? null : dayOf(derived.dueAt),
    afterRefusal:
      since === undefined
        ? null
        : {
            isReferred: since.isReferred,
            isNotified: since.isNotified,
            failedAttempts: since.failedAttempts,
            outcome: seesAll ? since.outcome : null,
          },
    registeredAt: detail === undefined ? null : iso(detail.registeredAt),
    submittedAt: snapshot.submittedAt === null ? null : iso(snapshot.submittedAt),
    halts: [...new Set(snapshot.halts)],
    openSafeguards: openSafeguardsView(snapshot, derived, facts),
    travelWindow: detail?.travelWindow ?? null,
    facts: seesAll ? facts : visibleFacts(facts, roles),
    ...fromReferralView(detail, (name) => seesAll || isFactVisibleTo(name, roles)),
    asked: (detail?.asked ?? []).filter(({ fact }) => seesAll || isFactVisibleTo(fact, roles)),
    persons: (detail?.persons ?? []).map((person) => (seesAll ? person : visiblePerson(person, roles))),
    evidence: detail === undefined ? [] : evidenceViews(detail, texts),
    hasWaitingChanges: own && detail?.hasWaitingChanges === true,
    hints: own ? (detail?.hints ?? []) : [],
    addedServices: detail?.addedServices ?? [],
    excludedPlaces: isShown('return.excluded-places', roles) ? (detail?.excludedPlaces ?? []) : [],
    consents: detail?.consents ?? [],
    objections: (detail?.objections ?? []).map(({ objectionId, lodgedBy, lodgedAt, outcome, actId, hasAnswer }) => ({
      objectionId,
      lodgedBy,
      outcome,
      lodgedAt: iso(new Date(lodgedAt)),
      grounds: texts.get(actId)?.reasons ?? null,
      stands: activeObjections(snapshot).some((objection) => objection.objectionId === objectionId),
      hasAnswer,
      ownActId: retractable.includes(actId) ? actId : null,
    })),
    externalReferences: own ? (detail?.references ?? []) : [],
    lateRefusalPossible: own && detail?.cutShort === true,
    relatedFiles: detail?.relatedFiles ?? [],
    responsible: own && detail !== undefined ? responsibleOf(detail) : null,
    review: review === null || !isShown('return.review', roles) ? null : reviewView(review),
    support: supportRequest === null || !isShown('return.support', roles) ? null : supportView(supportRequest, snapshot, derived),
    approval: approvalView(snapshot, derived, roles),
  };
}

/** Returns the case's status, progress and next step. They need queries that are not part of the snapshot that every change loads. */
async function situationOf(
  tx: Tx,
  { snapshot, derived }: DerivedCase,
  file: TaskFile | undefined,
  step: Turn,
  now: Date,
): Promise<Pick<ReturnView, 'status' | 'progress' | 'turn'>> {
  const [consent] = GOING_AHEAD.includes(step.about) ? await consentObstacles(tx, snapshot, now) : [];
  const progress = progressOf(file);
  const activeHolds = [...snapshot.halts, ...(activeObjections(snapshot).length > 0 ? ['G-07'] : [])];
  const status = statusOf({ ...derived, file, progress, activeHolds, turnAbout: step.about, consentObstacles: consent?.about ?? [] });
  if (consent !== undefined) return { status, progress, turn: consentTurn(step, consent) };
  const task = step.about === 'safeguard' ? progress.openTasks?.[0] : undefined;
  const isBarred = status.causes.some(({ kind }) => ['legal-bar', 'pending-bar', 'wish-withdrawn'].includes(kind));
  return { status, progress, turn: task === undefined || isBarred ? step : taskTurn(snapshot, task, now) };
}

function fromReferralView(detail: Detail, isVisible: (fact: string) => boolean): Pick<ReturnView, 'fromReferral'> {
  if (detail?.filled === undefined) return {};
  const { filled, facts } = detail;
  const names = { facts: filledFacts(filled, facts).filter(isVisible), kept: referralOwnedFacts(filled, facts).filter(isVisible) };
  return { fromReferral: { ...names, evidenceIds: filled.evidenceIds } };
}

function approvalView(
  { approval, departure }: CaseSnapshot,
  { approval: status }: DerivedState,
  roles: readonly Role[],
): ReturnView['approval'] {
  if (approval === null) return null;
  const causes = status.is === 'suspended' && departure === null ? (approval.suspension?.causes ?? status.causes) : null;
  return {
    revision: approval.revision,
    grantedAt: iso(approval.grantedAt),
    // Shows no suspension after a cleared departure, even though evidence and confirmations expire after the journey.
    suspendedBecause: departure?.outside === false ? null : (approval.suspension?.causes ?? null),
    suspensionCause: causes === null ? null : suspensionCauseFor(roles, causes, approval.changes ?? {}),
    clearedReviewId: isShown('return.review', roles) ? (departure?.clearedOn?.reviewId ?? null) : null,
  };
}

/**
 * Returns the holds that this user may not end. The database decides, because it knows linked accounts. Skips moratoria, because they
 * cannot be ended on an individual case.
 */
async function holdsBarredTo(tx: Tx, { returnId, halts }: CaseSnapshot, userId: string): Promise<Halt[]> {
  const found: Halt[] = [];
  for (const halt of new Set(halts)) {
    if (halt === 'authority' || halt === 'destination' || halt === 'referral') continue;
    const { barred } = await nextStepActors(tx, returnId, halt === 'same-person' ? 'earlier-file' : 'halted', userId);
    if (barred.includes(userId)) found.push(halt);
  }
  return found;
}

/** Details from family members' cases are shown only to a reader who may have to name a parent among them. */
async function partyView(tx: Tx, returnId: string, detail: DetailRow | undefined, roles: readonly Role[]): Promise<ReturnView['party']> {
  const party = detail?.party ?? null;
  const mayName = isShown('return.family-adults', roles);
  return party?.kind === 'family' && mayName ? { ...party, adults: await loadFamilyAdults(tx, returnId) } : party;
}

function responsibleOf(detail: DetailRow): ReturnView['responsible'] {
  const { responsibleOfficer: officer, team, deputy, deputyFrom, deputyUntil } = detail;
  return { officer, team, deputy: deputy === null ? null : { user: deputy, from: deputyFrom, until: deputyUntil } };
}

/** The issuer's name is encrypted and is read separately. */
function evidenceViews(detail: NonNullable<Detail>, texts: ReadonlyMap<string, ActText>): EvidenceRecordView[] {
  const { evidence, travelWindow, facts } = detail;
  const forPlan = evidence.filter((record) => isForPlan(record, travelWindow, facts));
  const counting = new Set(forPlan).difference(new Set(outdatedEvidence(forPlan, detail, travelWindow)));
  const records = new Map(evidence.map((record) => [record.evidenceId, record]));
  return (detail.evidenceDetails ?? []).flatMap(({ evidenceId, document, verified, isWritten, recordedAt }) => {
    const record = records.get(evidenceId);
    if (record === undefined) return [];
    const { filed, kind, outcome, basis, issuerRole, validFrom, validUntil, safeguards = null, persons = null } = record;
    return {
      evidenceId,
      revision: filed?.revision ?? 0,
      kind,
      outcome,
      basis,
      issuerRole,
      validFrom,
      validUntil,
      safeguards,
      persons,
      recordedAt,
      document: texts.get(evidenceId)?.document ?? null,
      counts: counting.has(record),
      verified,
      referenceOnly: document !== null && !verified,
      written: isWritten,
    };
  });
}
