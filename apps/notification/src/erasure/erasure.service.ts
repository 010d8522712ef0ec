import { Injectable } from '@nestjs/common';
import { ErasedCases } from '@safeguard/messaging';
import type { Portions } from '@safeguard/platform';

/** Alerts of erased persons, and what was sent of them, no longer say where the case led and why; they go with its record. */
@Injectable()
export class ErasureService {
  constructor(private readonly erased: ErasedCases) {}

  reduceDue(portions: Portions): Promise<number> {
    return this.erased.reduceDue(portions, (tx, caseRefs, left) => tx.query('SELECT reduce_alerts($1, $2)', [caseRefs, left]));
  }
}
