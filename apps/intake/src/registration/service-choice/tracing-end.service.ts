import { Injectable } from '@nestjs/common';
import type { Act, Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import type { TracingEnd } from '../../case/act/case-act.service.js';
import { RefusalRevisionService } from '../revision/refusal-revision.service.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { addsUnwantedTracing } from './service-choice.queries.js';

/** Takes family tracing off a return whose person no longer wants it. */
@Injectable()
export class TracingEndService implements TracingEnd {
  constructor(
    private readonly bare: RefusalRevisionService,
    private readonly states: CaseStateService,
  ) {}

  isUnwanted(tx: Tx, returnId: string): Promise<boolean> {
    return addsUnwantedTracing(tx, returnId);
  }

  /** Within an act, the return locked. Of a refused return no partner is asked: it waits until that goes on. */
  async endIfUnwanted(tx: Tx, returnId: string, by: { readonly caller: Caller; readonly right: Act }, at: Date): Promise<void> {
    if (!(await this.isUnwanted(tx, returnId))) return;
    const [standing] = await this.states.load(tx, [returnId]);
    if (standing === undefined) throw new Error('a locked return vanished from its own transaction');
    const { state } = deriveState(standing, at);
    if (state === 'refused' || state === 'closed') return;
    await this.bare.record(tx, standing, by, { endsTracing: true }, at);
  }
}
