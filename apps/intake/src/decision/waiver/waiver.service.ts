import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { raisedAlert, occurrenceSubject } from '../../case/act/alert-messages.js';
import { clearance } from '../../case/clearance/clearance.js';
import { requireNotApprover } from '../../case/approval-rules/own-decision.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { CaseFileService } from '../../registration/revision/case-file.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { LiftDto, LiftSignatureDto } from './waiver.dto.js';
import { counsellingOf, hasFindingSinceWaiver, waiverRefusals } from './waiver-refusals.js';
import { findWaiverSignatures } from './waiver.queries.js';

export interface WaiverResult {
  readonly actId: string;
  /** Whether both signatures have been given, so that the safeguard counts as waived for this revision. */
  readonly lifted: boolean;
}

interface WaiverSignature {
  readonly safeguard: string;
  readonly reasons: string;
  readonly requestDocument: string;
  readonly representativeHeard: string;
  readonly counselling: readonly string[];
}

/**
 * Records waivers (L1), which are exceptional and never routine (docs/concepts/decisions.md#waivers). Two different senior officers must
 * sign, and a waiver covers one revision.
 */
@Injectable()
export class WaiverService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly vault: IdentityVault,
    private readonly files: CaseFileService,
  ) {}

  /**
   * Records the first senior officer's signature and alerts the monitor at once (AL-13). Throws `lift-refused` (409, with every reason) or
   * `lift-pending` (409).
   */
  propose(caller: Caller, caseRef: string, revision: number, dto: LiftDto): Promise<WaiverResult & CaseAnswer> {
    return this.cases.perform(caller, { caseRef, revision, readMarks: dto.readMarks, right: 'return.lift' }, async (tx, snapshot, now) => {
      const earlier = await findWaiverSignatures(tx, snapshot.returnId, revision, dto.safeguard);
      if (earlier.length > 0 && !hasFindingSinceWaiver(snapshot, dto.safeguard))
        throw new Problem('lift-pending', 409, 'This waiver is already proposed. A different senior officer must sign next.');
      const actId = await this.sign(tx, caller, snapshot, dto, now);
      return {
        result: { actId, lifted: false },
        alerts: [
          raisedAlert('AL-13', snapshot, { at: now, subject: `${dto.safeguard}.${occurrenceSubject(now)}`, reasons: [dto.safeguard] }),
        ],
      };
    });
  }

  /**
   * Records the signature of a different senior officer, after checking the same request again. Throws `no-lift-proposed` (409) or
   * `separation-of-duties` (403).
   */
  coSign(caller: Caller, caseRef: string, revision: number, dto: LiftSignatureDto): Promise<WaiverResult & CaseAnswer> {
    return this.cases.perform(caller, { caseRef, revision, readMarks: dto.readMarks, right: 'return.lift' }, async (tx, snapshot, now) => {
      const [first, second] = await findWaiverSignatures(tx, snapshot.returnId, revision, dto.safeguard);
      if (first === undefined)
        throw new Problem('no-lift-proposed', 409, 'No waiver of this safeguard has been proposed for this revision.');
      if (second !== undefined && !hasFindingSinceWaiver(snapshot, dto.safeguard))
        throw new Problem('already-lifted', 409, 'This safeguard is already waived for this revision.');
      if (first.signedBy === caller.userId) {
        throw new Problem('separation-of-duties', 403, 'A different senior officer must give the second signature.', {
          refusals: ['same-person'],
        });
      }
      const texts = await this.vault.decryptTexts(snapshot.returnId, [first]);
      const { representativeHeard = '', document: requestDocument = '' } = texts.get(first.actId) ?? {};
      const { safeguard, reasons } = dto;
      const actId = await this.sign(tx, caller, snapshot, { ...first, safeguard, reasons, representativeHeard, requestDocument }, now);
      return { result: { actId, lifted: true } };
    });
  }

  private async sign(tx: Tx, caller: Caller, snapshot: CaseSnapshot, waiver: WaiverSignature, now: Date): Promise<string> {
    const { safeguard, reasons, requestDocument, representativeHeard, counselling } = waiver;
    await requireNotApprover(tx, caller, snapshot.returnId, 'An officer who approved the return cannot waive one of its safeguards.');
    const opened = await this.files.open(tx, snapshot.returnId);
    const onFile = opened === undefined ? [] : counsellingOf(opened.file, counselling);
    const refusals = waiverRefusals(snapshot, safeguard, clearance(snapshot, now).open, onFile, dayOf(now));
    if (refusals.length > 0)
      throw new Problem('lift-refused', 409, 'This safeguard cannot be waived in this case.', { safeguard, refusals });
    const recorded = await this.acts.record(tx, snapshot, {
      kind: 'lift',
      caller,
      right: 'return.lift',
      reasons,
      details: { document: requestDocument },
      text: { representativeHeard },
      payload: { safeguard },
    });
    await this.acts.effect(tx, snapshot, recorded, 'lift', {
      lift_id: newId(),
      revision: snapshot.revision,
      safeguard,
      signed_by: caller.userId,
      signed_role: recorded.role,
      counselling,
      signed_at: recorded.recordedAt,
    });
    return recorded.actId;
  }
}
