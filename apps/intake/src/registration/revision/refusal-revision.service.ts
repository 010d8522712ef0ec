import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import type { NewAct } from '../../case/act/act.service.js';
import { keptRefusal } from '../../case/approval-rules/active-refusal.js';
import { RelatedCasesService } from '../linked-cases/related-cases.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { loggedRecord } from './recorded-digest.js';
import { storeRepeatedRevision, repeatedRevision } from './repeated-revision.service.js';
import type { Unwanted } from './repeated-revision.service.js';

/** Records a revision containing only the person's refusal. Skips decryption and fact validation so that neither can block it. */
@Injectable()
export class RefusalRevisionService {
  constructor(
    private readonly acts: ActService,
    private readonly states: CaseStateService,
    private readonly related: RelatedCasesService,
  ) {}

  /** Call it within an action, with the return locked. Creates no revision if the refusal is already on record. */
  async record(
    tx: Tx,
    snapshot: CaseSnapshot,
    by: Pick<NewAct, 'caller' | 'right' | 'details'>,
    unwanted: Unwanted,
    at: Date,
  ): Promise<void> {
    const actId = newId();
    const kept = keptRefusal(snapshot);
    const repeated = await repeatedRevision(tx, snapshot, { authority: snapshot.organisation, actId, at, kept, ...unwanted });
    const { revision, changed, row, message } = repeated;
    if (changed.length === 0) return;
    const act: NewAct = {
      ...by,
      actId,
      kind: 'revise',
      urgent: true,
      payload: { revision, changed, ...kept },
      logged: loggedRecord(row, []),
    };
    await this.acts.record(tx, { ...snapshot, revision }, act);
    await storeRepeatedRevision(tx, snapshot, repeated);
    await this.related.addToMessages(tx, [{ returnId: snapshot.returnId, facts: message }]);
    await this.states.announce(tx, [message]);
  }
}
