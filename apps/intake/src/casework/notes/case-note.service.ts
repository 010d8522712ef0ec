import { Injectable } from '@nestjs/common';
import { purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { In } from 'typeorm';
import { CaseActService } from '../../case/act/case-act.service.js';
import { requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { AddedCaseNoteView, CaseNotesView, NewCaseNoteDto } from './case-note.dto.js';
import { CaseNote } from './case-note.entity.js';
import { formerAuthorities } from './case-note.queries.js';
import { dayOfNote } from './note-day.service.js';

/** Case notes are an organisation's own working log. They change no fact, safeguard or state. */
@Injectable()
export class CaseNoteService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** Adds a note to a case. Throws 404 `not-found`, 409 `case-ended` or 422 `invalid-fields`. */
  add(caller: Caller, caseRef: string, { kind, text, ...dto }: NewCaseNoteDto): Promise<AddedCaseNoteView> {
    const now = this.clock.now();
    const happenedOn = dayOfNote(dto.happenedOn, now);
    const of = { caseRef, right: 'return.note' } as const;
    return this.cases.withKeys(caller, of, () =>
      this.transactions.answer(caller, async (tx) => {
        // The lock prevents an erasure from missing a note that is being written.
        const { returnId } = await this.cases.lock(tx, caller, of);
        const noteId = newId();
        const sealed = (await this.vault.vaultOf(returnId)).encrypt(`note:${noteId}`, text);
        const { organisation, userId: writtenBy } = caller;
        await tx.getRepository(CaseNote).insert({ noteId, returnId, organisation, writtenBy, kind, happenedOn, recordedAt: now, sealed });
        await recordAudit(tx, { action: of.right, caller, subject: caseRef, detail: { noteId } }, now);
        return { noteId };
      }),
    );
  }

  async list(caller: Caller, caseRef: string): Promise<CaseNotesView> {
    const notes = await this.transactions.run(caller, async (tx) => {
      const { returnId, roles } = await requireVisibleCase(tx, caller, caseRef, 'return.read-notes');
      await recordAudit(
        tx,
        { action: 'return.read-notes', caller, subject: caseRef, detail: { purpose: purposeOf(roles) } },
        this.clock.now(),
      );
      const where = [
        { returnId, organisation: caller.organisation },
        { returnId, kind: 'handover', organisation: In(await formerAuthorities(tx, returnId)) },
      ];
      return tx.getRepository(CaseNote).find({ where, order: { happenedOn: 'DESC', recordedAt: 'DESC' } });
    });
    const [first] = notes;
    if (first === undefined) return { items: [] };
    const vault = await this.vault.openCase(first.returnId);
    return {
      items: notes.map(({ noteId, kind, happenedOn, recordedAt, writtenBy, organisation, sealed }) => ({
        noteId,
        kind,
        happenedOn,
        recordedAt: recordedAt.toISOString(),
        writtenBy,
        organisation,
        text: unlessLost(() => vault.decrypt(`note:${noteId}`, sealed)) ?? null,
      })),
    };
  }
}
