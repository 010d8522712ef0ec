import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import type { NewAct } from '../../case/act/act.service.js';
import { keptRefusal } from '../../case/approval-rules/active-refusal.js';
import { RelatedCasesService } from '../same-person/related-cases.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { loggedRecord } from './recorded-digest.js';
import { putOnRecord, repeatedRevision } from './repeated-revision.service.js';
import type { Unwanted } from './repeated-revision.service.js';

/** A revision that says her no and nothing else. Needs no key and judges no fact: neither may undo it. */
@Injectable()
export class RefusalRevisionService {
  constructor(
    private readonly acts: ActService,
    private readonly states: CaseStateService,
    private readonly related: RelatedCasesService,
  ) {}

  /** Within an act, the return locked. None is made where the record says so already. */
  async record(
    tx: Tx,
    standing: CaseSnapshot,
    by: Pick<NewAct, 'caller' | 'right' | 'details'>,
    unwanted: Unwanted,
    at: Date,
  ): Promise<void> {
    const actId = newId();
    const kept = keptRefusal(standing);
    const repeated = await repeatedRevision(tx, standing, { authority: standing.organisation, actId, at, kept, ...unwanted });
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
    await this.acts.record(tx, { ...standing, revision }, act);
    await putOnRecord(tx, standing, repeated);
    await this.related.nameIn(tx, [{ returnId: standing.returnId, facts: message }]);
    await this.states.announce(tx, [message]);
  }
}
