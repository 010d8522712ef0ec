import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { ExternalReferenceDto } from './external-reference.dto.js';
import { ExternalReference } from './external-reference.entity.js';
import { lockAndCheckErased, recordCaseKey } from './external-reference.queries.js';

const rowOf = ({ organisation }: Caller, returnId: string, { system, number }: ExternalReferenceDto): ExternalReference => ({
  organisation,
  system,
  number,
  returnId,
});

/** Manages the authority's own file numbers. They are unique within an organisation and are not part of any revision. */
@Injectable()
export class ExternalReferenceService {
  constructor(
    private readonly transactions: Transactions,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /**
   * Adds a file number; adding it again changes nothing. Throws `reference-taken` (409) if another case has it, and `already-erased` (409)
   * if it would re-identify an erased person.
   */
  put(caller: Caller, caseRef: string, reference: ExternalReferenceDto): Promise<void> {
    return this.transactions.answer(caller, async (tx) => {
      const returnId = await this.authorisedReturnId(tx, caller, caseRef);
      if (await lockAndCheckErased(tx, returnId))
        throw new Problem('already-erased', 409, 'This person’s data has been erased or is being erased.');
      const auditDetail = await this.auditDetailOf(tx, returnId, reference);
      const references = tx.getRepository(ExternalReference);
      const row = rowOf(caller, returnId, reference);
      await references.createQueryBuilder().insert().values(row).orIgnore().execute();
      if (!(await references.existsBy(row))) {
        throw new Problem('reference-taken', 409, 'This file number belongs to another case of your organisation.');
      }
      await this.audit(tx, caller, caseRef, { act: 'put-reference', ...auditDetail });
    });
  }

  drop(caller: Caller, caseRef: string, reference: ExternalReferenceDto): Promise<void> {
    return this.transactions.answer(caller, async (tx) => {
      const returnId = await this.authorisedReturnId(tx, caller, caseRef);
      const auditDetail = await this.auditDetailOf(tx, returnId, reference);
      const { affected } = await tx.getRepository(ExternalReference).delete(rowOf(caller, returnId, reference));
      if (affected === 0) throw new Problem('not-found', 404, 'This case has no such file number.');
      await this.audit(tx, caller, caseRef, { act: 'drop-reference', ...auditDetail });
    });
  }

  private async authorisedReturnId(tx: Tx, caller: Caller, caseRef: string): Promise<string> {
    return (await requireVisibleCase(tx, caller, caseRef, 'return.register')).returnId;
  }

  /**
   * The number identifies the person in another register. The audit log therefore gets only a commitment, which becomes unusable when the
   * case is erased.
   */
  private async auditDetailOf(tx: Tx, returnId: string, { system, number }: ExternalReferenceDto): Promise<object> {
    const vault = await this.vault.vaultOf(returnId);
    await recordCaseKey(tx, returnId, this.clock.now());
    return { system, number: vault.commitment(`reference:${system}`, number) };
  }

  private async audit(tx: Tx, caller: Caller, caseRef: string, detail: Readonly<Record<string, unknown>>): Promise<void> {
    await recordAudit(tx, { action: 'return.register', caller, subject: caseRef, detail }, this.clock.now());
  }
}
