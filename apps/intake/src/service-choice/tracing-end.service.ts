import { Injectable } from '@nestjs/common';
import type { Act, Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { BareRevisionService } from '../planned-return/bare-revision.service.js';
import { addsUnwantedTracing } from './service-choice.queries.js';

/** Takes family tracing off a return whose person no longer wants it. */
@Injectable()
export class TracingEndService {
  constructor(private readonly bare: BareRevisionService) {}

  isUnwanted(tx: Tx, returnId: string): Promise<boolean> {
    return addsUnwantedTracing(tx, returnId);
  }

  /** Within an act, the return locked. A revision would reopen a refused return, of which no partner is asked: it waits until that goes on. */
  async endIfUnwanted(tx: Tx, returnId: string, by: { readonly caller: Caller; readonly right: Act }, at: Date): Promise<void> {
    if (await this.isUnwanted(tx, returnId)) await this.bare.recordUnlessAtRest(tx, returnId, by, { endsTracing: true }, at);
  }
}
