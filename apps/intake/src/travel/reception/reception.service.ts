import { Injectable } from '@nestjs/common';
import { messageOf, PartnerNameAnswer, PartnerNameQuestion } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox, RabbitMqClient } from '@safeguard/messaging';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { clearedAlert, raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { deriveState } from '../../case/state/return-state.js';
import { JourneyService } from '../journey/journey.service.js';
import { receptionOf } from './receivers.js';
import type { ConfirmingPartner, DirectoryEntry, Reception } from './receivers.js';
import { confirmingPartners, partnerMayKnow, receptionStatus } from './reception.queries.js';
import { isMetByPartners } from './reception-terms.js';
import type { ReceptionStatus } from './reception-terms.js';

const DIRECTORY_TIMEOUT_MS = 2_000;
const UNLISTED: DirectoryEntry = { name: null, phone: null };

/** Determines who meets the person at the destination: the confirming partners, or another receiver that the lead partner has accepted. */
@Injectable()
export class ReceptionService {
  constructor(
    private readonly transactions: Transactions,
    private readonly journeys: JourneyService,
    private readonly client: RabbitMqClient,
    private readonly outbox: Outbox,
  ) {}

  partners(tx: Tx, caseRef: string): Promise<ConfirmingPartner[]> {
    return confirmingPartners(tx, [caseRef]);
  }

  statusOf(tx: Tx, returnId: string, journeyId: string): Promise<ReceptionStatus> {
    return receptionStatus(tx, returnId, journeyId);
  }

  /** Returns the partner acceptances and calls that the departure still waits for. */
  async awaitedFor(
    tx: Tx,
    snapshot: CaseSnapshot,
    journeyId: string,
  ): Promise<{ readonly isReceiverUnaccepted: boolean; readonly isPartnerUncalled: boolean }> {
    const { toAccept, state, toCall } = await receptionStatus(tx, snapshot.returnId, journeyId);
    return {
      isReceiverUnaccepted: toAccept === null ? await this.namesStranger(tx, snapshot, journeyId) : state !== null && state !== 'accepted',
      isPartnerUncalled: toCall.length > 0,
    };
  }

  /**
   * Whether a journey that an earlier release stored names a contact who is not a confirming partner. A migration cannot check this,
   * because the legs are encrypted.
   */
  private async namesStranger(tx: Tx, { returnId, caseRef }: CaseSnapshot, journeyId: string): Promise<boolean> {
    const legs = (await (await this.journeys.serving(tx, returnId, journeyId)).open()).flatMap((journey) => journey.legs);
    const partners = await confirmingPartners(tx, [caseRef]);
    if (partners.length === 0 || isMetByPartners(legs, receptionOf(partners.map((partner) => ({ ...partner, ...UNLISTED }))))) return false;
    return !isMetByPartners(legs, receptionOf(await this.withDirectoryEntries(partners)));
  }

  /** Whether the person consents to being identified to the partner (CN-02). */
  mayKnowWhoComes(tx: Tx, returnId: string): Promise<boolean> {
    return partnerMayKnow(tx, returnId);
  }

  /** Adds each partner's name and phone number from the directory. This calls another service, so call it outside a transaction. */
  async withDirectoryEntries<Partner extends Pick<ConfirmingPartner, 'partnerId'>>(
    partners: readonly Partner[],
  ): Promise<(Partner & DirectoryEntry)[]> {
    const ids = [...new Set(partners.map(({ partnerId }) => partnerId))];
    const entries = new Map(await Promise.all(ids.map(async (id) => [id, await this.entryOf(id)] as const)));
    return partners.map((partner) => ({ ...partner, ...(entries.get(partner.partnerId) ?? UNLISTED) }));
  }

  /** Returns each case's reception by case reference. A case without a confirmation is left out. */
  async ofCases(caller: Caller, caseRefs: (tx: Tx) => Promise<readonly string[]>): Promise<ReadonlyMap<string, Reception>> {
    const partners = await this.withDirectoryEntries(
      await this.transactions.run(caller, async (tx) => confirmingPartners(tx, await caseRefs(tx))),
    );
    const cases = new Set(partners.map(({ caseRef }) => caseRef));
    return new Map([...cases].map((caseRef) => [caseRef, receptionOf(partners.filter((each) => each.caseRef === caseRef))]));
  }

  /**
   * Raises or clears AL-67 according to the lead partner's reply about a journey's other receiver or new arrival point. The lead partner is
   * asked only while it can read the handover.
   */
  async alertWhileUnaccepted(tx: Tx, snapshots: readonly CaseSnapshot[], journeyId: string, at: Date): Promise<void> {
    for (const snapshot of snapshots) {
      const isBooked = (await this.journeys.takenBy(tx, snapshot.returnId)).some((journey) => journey.journeyId === journeyId);
      const state = isBooked ? (await receptionStatus(tx, snapshot.returnId, journeyId)).state : null;
      const lead = snapshot.confirmations.find((each) => each.lead && !snapshot.partnersByLiaison.includes(each.organisation));
      const mayAsk = lead !== undefined && deriveState(snapshot, at).state === 'approved';
      const audiences = {
        awaited: mayAsk ? [{ role: 'partner-coordinator', organisation: lead.organisation }] : [],
        refused: [{ role: 'officer', organisation: snapshot.organisation }],
      };
      const alerts = Object.entries(audiences).map(([when, audience]) => {
        const subject = `${when}.${subjectOf(journeyId)}`;
        if (state !== when || audience.length === 0) return clearedAlert('AL-67', snapshot, at, subject);
        return raisedAlert('AL-67', snapshot, { at, subject, audience });
      });
      await this.outbox.add(tx, alerts);
    }
  }

  /** Uses a short timeout and a fallback, so that no letter or booking waits long for the directory or fails without it. */
  private async entryOf(partnerId: string): Promise<DirectoryEntry> {
    try {
      const question = messageOf(PartnerNameQuestion, { partnerId });
      const { name, phone } = await this.client.ask(question, PartnerNameAnswer, { timeoutMs: DIRECTORY_TIMEOUT_MS });
      return { name, phone: phone ?? null };
    } catch {
      return UNLISTED;
    }
  }
}
