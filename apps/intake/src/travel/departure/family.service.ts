import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import { removedRelativeMessages } from '../../case/projections/support/removed-relatives.service.js';
import { agesOf } from '../../case/state/case-snapshot.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { RelatedCasesService } from '../../registration/linked-cases/related-cases.service.js';
import type { FamilyDto, FamilyRemovalDto } from './departure.dto.js';
import { familyElsewhere, joinFamily, partyKind, removedFromFamily } from './departure.queries.js';
import { familyAdults } from './family.js';

const RIGHT = 'return.tie-family';

const refusal = (detail: string): FieldProblems => invalidField('#/with', 'party', detail);

/** Sends AL-37 only to monitors, not to the lawyer as usual, because a couple often shares a lawyer. */
const monitorAlert = (snapshot: CaseSnapshot, reason: string, at: Date): object =>
  raisedAlert('AL-37', snapshot, { at, subject: subjectOf(newId()), reasons: [reason], audience: [{ role: 'monitor' }] });

/** Returns the id of the return's family group, or throws `no-family` (409). A party of companions is not a family. */
export async function requireFamily(tx: Tx, { partyId }: CaseSnapshot): Promise<string> {
  if (partyId === null || (await partyKind(tx, partyId)) !== 'family')
    throw new Problem('no-family', 409, 'This return is not part of a family group.');
  return partyId;
}

/** Requires the guardian to be heard if a child may be concerned. A person who is not yet reviewed may be a child. */
export async function requireGuardianConsulted(
  tx: Tx,
  { returnId }: CaseSnapshot,
  party: readonly CaseSnapshot[],
  { guardianHeard }: { readonly guardianHeard?: string },
): Promise<void> {
  if (guardianHeard !== undefined) return;
  if (party.every((each) => !agesOf(each).concernsChild) && !(await familyElsewhere(tx, returnId)).concernsChild) return;
  throw invalidField('#/guardianHeard', 'guardian-heard', 'must state how the guardian was consulted, because a child is concerned');
}

/** Joins returns into a family group that must depart together (G-14), also after registration (docs/concepts/families.md). */
@Injectable()
export class FamilyService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly related: RelatedCasesService,
    private readonly states: CaseStateService,
    private readonly clock: Clock,
  ) {}

  /**
   * Joins two returns. The action is recorded on both cases and cannot be retracted. Throws `not-found` (404) for either case, or 422 if
   * both already have a family.
   */
  tie(caller: Caller, caseRef: string, dto: FamilyDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const own = { caseRef: caseRef.toLowerCase(), right: RIGHT } as const;
    // The other return may have departed already. A danger to that person then puts the remaining members on hold.
    const other = { caseRef: dto.with.toLowerCase(), right: RIGHT, isOnlyNamed: true } as const;
    if (own.caseRef === other.caseRef) throw refusal('must be another return');
    const both = [own, other].sort((one, two) => (one.caseRef < two.caseRef ? -1 : 1));
    const record = async (tx: Tx, snapshot: CaseSnapshot) => {
      const { actId } = await this.acts.record(tx, snapshot, { kind: 'tie-family', caller, right: RIGHT, reasons: dto.reasons });
      return { result: { actId } };
    };
    const tie = async (tx: Tx) => {
      const snapshots: CaseSnapshot[] = [];
      for (const of of both) snapshots.push(await this.cases.lock(tx, caller, of));
      const previouslyRemoved = await removedFromFamily(
        tx,
        snapshots.map(({ returnId }) => returnId),
      );
      const members = await this.join(tx, caller, snapshots);
      // The alert is raised on the case that the removed person rejoins, not on that person's own case.
      const joined = snapshots.filter(({ returnId }) => previouslyRemoved.some((id) => id !== returnId));
      await this.states.announce(tx, [
        ...joined.map((each) => monitorAlert(each, 'family-tied-again', this.clock.now())),
        ...(await removedRelativeMessages(tx, members, { orNone: previouslyRemoved.length > 0 })),
      ]);
      await this.related.announce(tx, { caseRef: own.caseRef });
      await this.cases.performWithin(tx, caller, other, record);
      return this.cases.performWithin(tx, caller, own, record);
    };
    return this.cases.withKeys(
      caller,
      () => Promise.resolve(both),
      () => this.transactions.answer(caller, tie),
    );
  }

  /**
   * Removes an adult from the family, and records the action on this case only. The database then removes the other return and puts all on
   * hold (`remove_from_family`), or refuses with `shared-journey` (409).
   */
  untie(caller: Caller, caseRef: string, revision: number, dto: FamilyRemovalDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const right = 'return.untie-family';
    const removedReturn = dto.remove.toLowerCase();
    return this.cases.perform(caller, { caseRef, revision, right, wholeParty: true }, async (tx, snapshot, now) => {
      await requireFamily(tx, snapshot);
      const party = await this.cases.party(tx, snapshot);
      // Only a return without a child can be removed, because the child would leave the family group too.
      const childless = party.filter((each) => !agesOf(each).concernsChild);
      if (!familyAdults(snapshot, childless).includes(removedReturn)) {
        const detail = 'must be the return of another adult of this family, with no child on it';
        throw invalidField('#/remove', 'party', detail);
      }
      await requireGuardianConsulted(tx, snapshot, party, dto);
      const { actId } = await this.acts.record(tx, snapshot, {
        kind: 'untie-family',
        caller,
        right,
        reasons: dto.reasons,
        text: { guardianHeard: dto.guardianHeard },
        payload: { removedReturn, guardianHeard: dto.guardianHeard !== undefined },
      });
      const held = party.filter(({ submittedAt }) => submittedAt !== null);
      const others = held.map(({ returnId }) => returnId).filter((returnId) => returnId !== snapshot.returnId);
      await this.states.rederive(tx, others, now);
      // A hold cannot protect members who have already left, so monitors are alerted about each of them.
      const watched = held.filter(
        (each) => [snapshot.caseRef, removedReturn].includes(each.caseRef) || (each.departure !== null && each.stored.state !== 'closed'),
      );
      const alerts = watched.map((each) => monitorAlert(each, 'family-untied', now));
      const returnIds = party.map(({ returnId }) => returnId);
      return { result: { actId }, alerts: [...alerts, ...(await removedRelativeMessages(tx, returnIds))] };
    });
  }

  /** Returns the ids of the family's returns. */
  private async join(tx: Tx, { organisation }: Caller, snapshots: readonly CaseSnapshot[]): Promise<string[]> {
    const families: string[] = [];
    for (const { partyId } of snapshots) if (partyId !== null && (await partyKind(tx, partyId)) === 'family') families.push(partyId);
    if (families.length > 1) throw refusal(families[0] === families[1] ? 'is already in this family group' : 'belongs to another family');
    return joinFamily(
      tx,
      families[0] ?? newId(),
      organisation,
      snapshots.map(({ returnId }) => returnId),
    );
  }
}
