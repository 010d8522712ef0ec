import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, Problem } from '@safeguard/platform';
import { In, IsNull } from 'typeorm';
import { Contacts } from '../../case/contacts/contacts.js';
import { grouped } from './codes.js';
import { clearedByClosing, clearedByReply } from './complaint-alerts.js';
import { ComplaintEntry } from './complaint-entry.entity.js';
import { ComplaintInbox } from './complaint-inbox.service.js';
import type { Message } from './complaint-inbox.service.js';
import { MONITOR_ENTRIES } from './complaint-kinds.js';
import { noSuchComplaint } from './complaint-reader.service.js';
import { ComplaintVault } from './complaint-vault.service.js';
import type { ComplaintClosingDto, ComplaintIdView, ComplaintReceiptView, NewComplaintDto, NewComplaintEntryDto } from './complaint.dto.js';
import { Complaint } from './complaint.entity.js';
import { updateRepliedAt } from './complaint.queries.js';

const invalid = (field: string, detail: string): FieldProblems => new FieldProblems([{ pointer: `#/${field}`, rule: 'is-in', detail }]);

/** The complaints body's actions. Their audit entries name only the complaint's id, because the log outlasts the complaint. */
@Injectable()
export class ComplaintService {
  constructor(
    private readonly transactions: Transactions,
    private readonly inbox: ComplaintInbox,
    private readonly vault: ComplaintVault,
    private readonly contacts: Contacts,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Records a complaint that came by telephone. */
  async take(caller: Caller, { authority, subject, text, contact }: NewComplaintDto): Promise<ComplaintIdView> {
    const { organisation: body, userId: takenBy } = caller;
    if (this.contacts.complaintsBodyOf(authority) !== body)
      throw invalid('authority', 'must be an authority whose complaints your organisation receives');
    const message = await this.inbox.prepare({ text, contact });
    const { complaintId } = message;
    return this.transactions.answer(caller, async (tx) => {
      await this.inbox.file(tx, { body, authority }, { subject, takenBy }, message);
      await this.audit(tx, caller, complaintId);
      return { complaintId };
    });
  }

  /**
   * Issues a receipt that replaces any earlier receipt. The response is not stored for a retry, because only a digest of the code may be
   * stored.
   */
  issueReceipt(caller: Caller, complaintId: string): Promise<ComplaintReceiptView> {
    const receipt = this.vault.newCode();
    return this.transactions.run(caller, async (tx) => {
      await this.lockAndAudit(tx, caller, complaintId);
      await tx.getRepository(Complaint).update({ complaintId }, { receiptDigest: this.vault.digestOf(receipt) });
      return { receipt: grouped(receipt) };
    });
  }

  async add(caller: Caller, complaintId: string, { kind, text }: NewComplaintEntryDto): Promise<ComplaintIdView> {
    const entry = await this.prepare(caller, complaintId, text);
    return this.transactions.answer(caller, async (tx) => {
      await this.lockAndAudit(tx, caller, complaintId);
      const recordedAt = this.clock.now();
      await tx.getRepository(ComplaintEntry).insert({ ...entry, kind, writtenBy: caller.userId, recordedAt });
      await tx.getRepository(Complaint).update({ complaintId }, { hasNews: false });
      if (kind === 'reply') {
        await updateRepliedAt(tx, complaintId);
        await this.outbox.add(tx, clearedByReply(complaintId, recordedAt));
      }
      return { complaintId };
    });
  }

  /**
   * Retracts an entry, which remains in the complaints body's record. A retracted reply is removed from the sender's page, and a retracted
   * consent no longer counts.
   */
  retract(caller: Caller, complaintId: string, entryId: string): Promise<ComplaintIdView> {
    return this.transactions.answer(caller, async (tx) => {
      await this.lockAndAudit(tx, caller, complaintId);
      const entries = tx.getRepository(ComplaintEntry);
      const entry = await entries.findOneBy({ complaintId, entryId, kind: In(MONITOR_ENTRIES) });
      if (entry === null) throw new Problem('not-found', 404, 'This complaint has no such reply, note or consent.');
      await entries.update({ entryId }, { retractedAt: entry.retractedAt ?? this.clock.now() });
      await updateRepliedAt(tx, complaintId);
      return { complaintId };
    });
  }

  async close(caller: Caller, complaintId: string, { outcome, reasons }: ComplaintClosingDto): Promise<ComplaintIdView> {
    const entry = await this.prepare(caller, complaintId, reasons);
    return this.transactions.answer(caller, async (tx) => {
      const complaint = await this.lockAndAudit(tx, caller, complaintId);
      const entries = tx.getRepository(ComplaintEntry);
      if (complaint.closedAt !== null) throw new Problem('complaint-closed', 409, 'This complaint is already closed.');
      if (outcome === 'handled' && complaint.kind !== 'urgent')
        throw invalid('outcome', 'must be upheld, not-upheld, referred or withdrawn for a complaint');
      if (outcome === 'referred' && !(await entries.existsBy({ complaintId, kind: 'consent', retractedAt: IsNull() })))
        throw new Problem('complaint-needs-consent', 409, 'Record the person’s consent before you pass the complaint on.');
      const closedAt = this.clock.now();
      await entries.insert({ ...entry, kind: 'closing', writtenBy: caller.userId, recordedAt: closedAt });
      await tx.getRepository(Complaint).update({ complaintId }, { closedAt, outcome, hasNews: false, nextDeadlineAt: null });
      await this.outbox.add(tx, clearedByClosing(complaintId, closedAt));
      return { complaintId };
    });
  }

  /** Checks access first, so that no key is created for an id that is not the caller's complaint. */
  private async prepare(caller: Caller, complaintId: string, text: string): Promise<Message> {
    if (!(await this.transactions.run(caller, (tx) => tx.getRepository(Complaint).existsBy({ complaintId })))) throw noSuchComplaint();
    return this.inbox.prepare({ text }, complaintId);
  }

  /** Locks the complaint and writes the action's audit entry. */
  private async lockAndAudit(tx: Tx, caller: Caller, complaintId: string): Promise<Complaint> {
    const complaint = await tx.getRepository(Complaint).findOne({ where: { complaintId }, lock: { mode: 'pessimistic_write' } });
    if (complaint === null) throw noSuchComplaint();
    await this.audit(tx, caller, complaintId);
    return complaint;
  }

  private audit(tx: Tx, caller: Caller, complaintId: string): Promise<void> {
    return recordAudit(tx, { action: 'complaint.handle', caller, subject: complaintId, detail: {} }, this.clock.now());
  }
}
