import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { FieldProblems, newId } from '@safeguard/platform';
import { ActService } from '../act/act.service.js';
import { CaseActService } from '../act/case-act.service.js';
import type { CaseAnswer } from '../act/case-act.service.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { RelatedCasesService } from '../same-person/related-cases.service.js';
import type { FamilyDto } from './departure.dto.js';
import { joinFamily, partyKind } from './departure.queries.js';

const RIGHT = 'return.tie-family';

const refusal = (detail: string): FieldProblems => new FieldProblems([{ pointer: '#/with', rule: 'party', detail }]);

/** Returns that belong together depart together (G-14), also where that is found out after they were registered (domain reference 4.0). */
@Injectable()
export class FamilyService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly related: RelatedCasesService,
  ) {}

  /** On record in both cases, and undone by a separation only. `not-found` 404 for either; 422 where both have a family already. */
  tie(caller: Caller, caseRef: string, dto: FamilyDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const own = { caseRef: caseRef.toLowerCase(), right: RIGHT } as const;
    // Also who went ahead: danger to her halts those who would follow.
    const other = { caseRef: dto.with.toLowerCase(), right: RIGHT, isOnlyNamed: true } as const;
    if (own.caseRef === other.caseRef) throw refusal('must be another return');
    const both = [own, other].sort((one, two) => (one.caseRef < two.caseRef ? -1 : 1));
    const record = async (tx: Tx, standing: CaseStanding) => {
      const { actId } = await this.acts.record(tx, standing, { kind: 'tie-family', caller, right: RIGHT, reasons: dto.reasons });
      return { result: { actId } };
    };
    const tie = async (tx: Tx) => {
      const standings: CaseStanding[] = [];
      for (const of of both) standings.push(await this.cases.lock(tx, caller, of));
      await this.join(tx, caller, standings);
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

  private async join(tx: Tx, { organisation }: Caller, standings: readonly CaseStanding[]): Promise<void> {
    const families: string[] = [];
    for (const { partyId } of standings) if (partyId !== null && (await partyKind(tx, partyId)) === 'family') families.push(partyId);
    if (families.length > 1) throw refusal(families[0] === families[1] ? 'is of this family already' : 'belongs to another family');
    await joinFamily(
      tx,
      families[0] ?? newId(),
      organisation,
      standings.map(({ returnId }) => returnId),
    );
  }
}
