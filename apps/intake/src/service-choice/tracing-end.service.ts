import { Injectable } from '@nestjs/common';
import type { Act, Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { ActService } from '../act/act.service.js';
import { CaseStateService } from '../planned-return/case-state.service.js';
import { loggedRecord } from '../planned-return/recorded-digest.js';
import { putOnRecord, repeatedRevision } from '../planned-return/repeated-revision.service.js';
import { deriveState } from '../planned-return/return-state.js';
import { RelatedCasesService } from '../same-person/related-cases.service.js';
import { addsUnwantedTracing } from './service-choice.queries.js';

/** Takes family tracing off a return whose person no longer wants it. Needs no key and judges no fact: neither may undo her no. */
@Injectable()
export class TracingEndService {
  constructor(
    private readonly acts: ActService,
    private readonly states: CaseStateService,
    private readonly related: RelatedCasesService,
  ) {}

  isUnwanted(tx: Tx, returnId: string): Promise<boolean> {
    return addsUnwantedTracing(tx, returnId);
  }

  /** Within an act, the return locked. A revision would reopen a refused return, of which no partner is asked: it waits until that goes on. */
  async endIfUnwanted(tx: Tx, returnId: string, by: { readonly caller: Caller; readonly right: Act }, at: Date): Promise<void> {
    if (!(await this.isUnwanted(tx, returnId))) return;
    const [standing] = await this.states.load(tx, [returnId]);
    if (standing === undefined) throw new Error('a locked return vanished from its own transaction');
    const { state } = deriveState(standing, at);
    if (state === 'refused' || state === 'closed') return;
    const actId = newId();
    const repeated = await repeatedRevision(tx, standing, { authority: standing.organisation, actId, at, endsTracing: true });
    const { revision, row, message } = repeated;
    const payload = { revision, changed: ['addedServices'] };
    await this.acts.record(tx, { ...standing, revision }, { ...by, actId, kind: 'revise', payload, logged: loggedRecord(row, []) });
    await putOnRecord(tx, standing, repeated);
    await this.related.nameIn(tx, [{ returnId, facts: message }]);
    await this.states.announce(tx, [message]);
  }
}
