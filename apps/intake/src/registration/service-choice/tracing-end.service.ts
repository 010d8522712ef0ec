import { Injectable } from '@nestjs/common';
import type { Act, Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import type { TracingEnd } from '../../case/act/case-act.service.js';
import { RefusalRevisionService } from '../revision/refusal-revision.service.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { addsUnwantedTracing } from './service-choice.queries.js';

/** Removes family tracing from a return whose person no longer wants it. */
@Injectable()
export class TracingEndService implements TracingEnd {
  constructor(
    private readonly refusalRevisions: RefusalRevisionService,
    private readonly states: CaseStateService,
  ) {}

  isUnwanted(tx: Tx, returnId: string): Promise<boolean> {
    return addsUnwantedTracing(tx, returnId);
  }

  /**
   * Ends family tracing if the person no longer wants it. Call it within an action, with the return locked. A refused return sends no
   * requests to partners, so the change waits until the return resumes.
   */
  async endIfUnwanted(tx: Tx, returnId: string, by: { readonly caller: Caller; readonly right: Act }, at: Date): Promise<void> {
    if (!(await this.isUnwanted(tx, returnId))) return;
    const [snapshot] = await this.states.load(tx, [returnId]);
    if (snapshot === undefined) throw new Error('a locked return vanished from its own transaction');
    const { state } = deriveState(snapshot, at);
    if (state === 'refused' || state === 'closed') return;
    await this.refusalRevisions.record(tx, snapshot, by, { endsTracing: true }, at);
  }
}
