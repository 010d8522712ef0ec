import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { FactsOnRecord, FieldProblem, ReturnState } from '@safeguard/contracts';
import { rolesFor } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Outbox, runWithCauses } from '@safeguard/messaging';
import { answerKey, Batches, recordAudit, rememberAnswers, Transactions } from '@safeguard/persistence';
import type { AnswerKey, AuditEntry, Outcome, Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, newId, NotYours, Problem } from '@safeguard/platform';
import { actingRole } from '../../case/act/acting-role.js';
import {
  refuseUnknownOfficers,
  UNEQUAL_DEPUTY,
  unequalDeputies,
  UNKNOWN_OFFICER,
  unknownOfficers,
} from '../../case/officers/known-officer.service.js';
import { refusedElsewhere } from '../../case/disclosure/deletion-notices.service.js';
import { mayBeChild } from '../../person/identity/possible-child.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault, NewCase } from '../../vault/identity-vault/identity-vault.service.js';
import { MatchScoringService } from '../matching/match-scoring.service.js';
import { RelatedCasesService } from '../same-person/related-cases.service.js';
import { registrationAlerts } from '../revision/case-alerts.js';
import { newCaseStanding } from '../../case/state/case-snapshot.js';
import { statementsIn } from '../../case/state/statements.js';
import { factsOnRecord } from '../revision/facts-on-record.js';
import { codedRecord, personAnswers, preparedRegistration } from './new-registration.js';
import type { PersonAnswer, ReferredPerson } from './new-registration.js';
import type { PreparedRevision } from '../revision/prepare-revision.js';
import type { ReturnInput } from './read-return.js';
import { loggedRecord } from '../revision/recorded-digest.js';
import { mergedRows, needsKey, registrationRows } from './registration-rows.js';
import type { Hint, RegistrationRows } from './registration-rows.js';
import { heldReturns, insertRegistrations, ownParties, submitDraftRows } from './registration.queries.js';
import { deriveState } from '../../case/state/return-state.js';
import { stateChange } from '../../case/state/state-change.js';

/** What a caller learns about a return that was registered. */
export interface RegistrationAnswer {
  readonly caseRef: string;
  readonly revision: number;
  readonly state: ReturnState;
  readonly reasons: readonly string[];
  readonly persons: readonly PersonAnswer[];
  /** `same-person`: the person has an earlier file, and a senior officer looks at it before this one goes on. */
  readonly warnings?: readonly 'same-person'[];
}

/** A return that is complete but for the transaction. */
export interface Registration {
  readonly caller: Caller;
  readonly returnId: string;
  readonly rows: RegistrationRows;
  /** Made for this return and its persons; a draft has that of the return already. */
  readonly keys: NewCase['keys'];
  readonly facts: FactsOnRecord;
  /** Those that follow the facts. */
  readonly messages: readonly object[];
  readonly audit: AuditEntry;
  /** A party that is there already. */
  readonly joins: string | undefined;
  /** The responsible officer, where one is named. */
  readonly officer: string | undefined;
  readonly answer: RegistrationAnswer;
}

/** A draft that becomes a return keeps the key of its case. */
export interface Draft {
  readonly returnId: string;
  readonly caseRef: string;
  readonly vault: CaseVault;
}

interface Entry {
  readonly caller: Caller;
  readonly registration: Registration;
  readonly key: AnswerKey | undefined;
}

const UNKNOWN_PARTY = { pointer: '/party/partyId', rule: 'not-found', detail: 'is not a party of your organisation' };

/** A no to the partner that comes with a registration. Nothing is asked about whoever has no related case. */
function refusalAlerts(tx: Tx, registrations: readonly Registration[], at: Date): Promise<object[]> {
  const refusing = registrations.filter(({ facts: sent }) => sent.related !== undefined && sent.facts.shareWithPartner === 'no');
  const returnIds = refusing.map(({ returnId }) => returnId);
  return refusedElsewhere(tx, returnIds, at);
}

/** Registers planned returns: the one way in, for requests, drafts and rows of files. */
@Injectable()
export class RegistrationService {
  private readonly batches = new Batches<Entry, RegistrationAnswer>((entries) =>
    runWithCauses(
      entries.map(({ registration, trace }) => ({ subject: registration.answer.caseRef, trace })),
      () => this.commit(entries),
    ),
  );

  constructor(
    private readonly transactions: Transactions,
    private readonly outbox: Outbox,
    private readonly vault: IdentityVault,
    private readonly related: RelatedCasesService,
    private readonly matching: MatchScoringService,
    private readonly clock: Clock,
  ) {}

  /** Registers one return. `invalid-fields` 422 names every contradiction; `reference-taken` 409; `not-found` 404 for a party. */
  register(caller: Caller, input: ReturnInput): Promise<RegistrationAnswer> {
    return this.batches.add({ caller, registration: this.prepare(caller, input), key: answerKey() });
  }

  /** Everything about a registration that needs no database. */
  prepare(caller: Caller, input: ReturnInput, hints: readonly Hint[] = [], draft?: Draft): Registration {
    const at = this.clock.now();
    const role = actingRole(caller.roles, rolesFor('return.register'));
    if (role === undefined) throw new Problem('forbidden', 403, 'Your roles do not allow this.');
    const of = { returnId: draft?.returnId ?? newId(), revision: 1, actId: newId(), at };
    const caseRef = draft?.caseRef ?? newId();
    const persons = input.persons.map((person): ReferredPerson => ({ personRef: newId(), input: person }));
    const { prepared, evidence, problems } = preparedRegistration(input, persons, dayOf(at));
    if (problems.length > 0) throw new FieldProblems(problems.map((problem) => ({ ...problem, pointer: `#${problem.pointer}` })));
    const standing = newCaseStanding({
      returnId: of.returnId,
      caseRef,
      organisation: caller.organisation,
      submittedAt: at,
      current: {
        recordedAt: at,
        window: input.travelWindow,
        destinationCountry: countryOf(prepared),
        destinationRegion: null,
        ownWish: false,
        ...statementsIn(prepared.facts),
        childWithoutParent: false,
        evidenceEnds: prepared.evidenceEnds,
      },
    });
    const derived = deriveState(standing, at);
    const change = stateChange(standing, derived, at);
    const excludedPlaces = [...new Set(input.placesOfRisk.map(({ place }) => place))];
    const { addedServices, travelWindow } = input;
    const sealed = this.sealing(of.returnId, input, prepared, persons, draft);
    const rows = registrationRows({
      of,
      caseRef,
      registrar: { userId: caller.userId, organisation: caller.organisation, role, channel: caller.machine ? 'api' : 'account' },
      ...{ input, persons, evidence, prepared, excludedPlaces, hints, change, newId },
      seal: sealed?.vault,
      newKey: draft === undefined && sealed !== undefined,
      searchTokens: ({ personRef, input: { identity } }) =>
        identity === undefined ? [] : this.vault.searchTokens(identity, { mayBeChild: mayBeChild(prepared, personRef) }),
      markIssuer: (issuer) => this.vault.keyedDigests('issuers')(issuer),
    });
    const record = { caseRef, revision: 1, recordedAt: at, authority: caller.organisation, prepared, excludedPlaces };
    return {
      caller,
      returnId: of.returnId,
      rows,
      keys: sealed?.keys ?? [],
      facts: factsOnRecord({ ...record, travelWindow, addedServices, evidence: evidence.map(codedRecord) }),
      messages: [...change.messages, ...registrationAlerts(standing, prepared, at)],
      audit: {
        action: 'return.register',
        caller,
        subject: caseRef,
        detail: {
          ...{ act: 'submit', actId: of.actId, revision: 1, happenedAt: of.at.toISOString() },
          ...loggedRecord(rows.revisions[0] ?? {}, rows.evidence),
          assigned: rows.assignments.map(({ kind, assignee, starts_on, ends_on }) => ({ kind, assignee, starts_on, ends_on })),
        },
      },
      joins: joinedBy(input),
      officer: input.responsible.officer,
      answer: { caseRef, revision: 1, state: derived.state, reasons: derived.reasons, persons: personAnswers(persons) },
    };
  }

  /** New keys where something has to be sealed: one for each person who is named, and that of the case, unless a draft has it. */
  private sealing(returnId: string, input: ReturnInput, prepared: PreparedRevision, persons: readonly ReferredPerson[], draft?: Draft) {
    const named = persons.flatMap(({ personRef, input: { identity } }) => (identity === undefined ? [] : [personRef]));
    if (draft !== undefined) return this.vault.createOwn(draft.vault, named);
    return needsKey(input, prepared) ? this.vault.createCase(returnId, named) : undefined;
  }

  /** Writes registrations of one caller inside a transaction: effects, audit entries and messages commit together or not at all. */
  async write(tx: Tx, registrations: readonly Registration[], from: 'new' | 'draft' = 'new'): Promise<void> {
    const [first] = registrations;
    if (first === undefined) return;
    await this.checkParties(tx, first.caller, [...new Set(registrations.flatMap(({ joins }) => joins ?? []))]);
    const officers = registrations.flatMap(({ officer }) => officer ?? []);
    await refuseUnknownOfficers(tx, first.caller.organisation, officers, '#/responsible/officer');
    const rows = mergedRows(registrations.map((registration) => registration.rows));
    await Promise.all([
      this.vault.keep(registrations.flatMap(({ keys }) => keys)), // beside the statement, and there before the commit
      from === 'draft' ? submitDraftRows(tx, rows) : insertRegistrations(tx, rows),
    ]);
    await this.matching.scoreEntered(tx, identifiedOf(registrations), { isLocked: from === 'draft' });
    // Who has no name and joins nobody is related to nobody: most rows of an import.
    await this.related.nameIn(
      tx,
      registrations.filter((each) => each.joins !== undefined || each.rows.tokens.length > 0),
    );
    await recordAudit(
      tx,
      registrations.map(({ audit }) => audit),
      this.clock.now(),
    );
    await this.outbox.add(tx, [
      ...registrations.flatMap(({ facts, messages }) => [facts, ...messages]),
      ...(await refusalAlerts(tx, registrations, this.clock.now())),
    ]);
  }

  /** For each of these returns what `write` would refuse now of the party and the colleagues it names. Nothing is written. */
  async foresee(tx: Tx, { organisation, userId }: Caller, inputs: readonly ReturnInput[]): Promise<FieldProblem[][]> {
    const joins = inputs.flatMap((input) => joinedBy(input) ?? []);
    const own = joins.length === 0 ? new Set() : await ownParties(tx, organisation, joins);
    const officers = inputs.flatMap(({ responsible }) => responsible.officer ?? []);
    const unknown = await unknownOfficers(tx, organisation, officers);
    const standIns = inputs.map(({ responsible: { officer = userId, deputy } }) => deputy && { officer, deputy: deputy.user });
    const unequal = await unequalDeputies(
      tx,
      organisation,
      standIns.flatMap((each) => each ?? []),
    );
    return inputs.map((input, index) => {
      const [partyId, { officer }, standIn] = [joinedBy(input), input.responsible, standIns[index]];
      return [
        ...(partyId === undefined || own.has(partyId) ? [] : [UNKNOWN_PARTY]),
        ...(officer !== undefined && unknown.includes(officer) ? [{ pointer: '/responsible/officer', ...UNKNOWN_OFFICER }] : []),
        ...(standIn !== undefined && unequal.includes(standIn) ? [{ pointer: '/responsible/deputy', ...UNEQUAL_DEPUTY }] : []),
      ];
    });
  }

  /** What callers learn: also that a person has an earlier file, which only the database knows. */
  async answers(tx: Tx, registrations: readonly Registration[]): Promise<RegistrationAnswer[]> {
    const identified = identifiedOf(registrations);
    const held = new Set(identified.length === 0 ? [] : await heldReturns(tx, identified));
    return registrations.map(({ returnId, answer }) => (held.has(returnId) ? { ...answer, warnings: ['same-person'] } : answer));
  }

  private async checkParties(tx: Tx, caller: Caller, joins: readonly string[]): Promise<void> {
    if (joins.length === 0) return;
    const own = await ownParties(tx, caller.organisation, joins);
    if (joins.some((partyId) => !own.has(partyId))) throw new NotYours('This party does not exist, or it belongs to another organisation.');
  }

  private commit(entries: readonly Entry[]): Promise<readonly Outcome<RegistrationAnswer>[]> {
    const [first] = entries;
    if (first === undefined) return Promise.resolve([]);
    return this.transactions.run(first.caller, async (tx) => {
      await this.write(
        tx,
        entries.map(({ registration }) => registration),
      );
      const all = await this.answers(
        tx,
        entries.map(({ registration }) => registration),
      );
      const answers = entries.flatMap(({ key }, index) => (key === undefined ? [] : [{ key, answer: all[index] }]));
      await rememberAnswers(tx, answers);
      return all.map((value) => ({ value }));
    });
  }
}

const identifiedOf = (registrations: readonly Registration[]): string[] =>
  registrations.filter(({ rows }) => rows.tokens.length > 0).map(({ returnId }) => returnId);

const joinedBy = ({ party }: ReturnInput): string | undefined => (party !== undefined && 'partyId' in party ? party.partyId : undefined);

const countryOf = ({ facts }: PreparedRevision): string | null =>
  typeof facts.destinationCountry === 'string' ? facts.destinationCountry : null;
