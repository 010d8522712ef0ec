import { Injectable } from '@nestjs/common';
import { ErasedCases } from '@safeguard/messaging';
import type { Portions } from '@safeguard/platform';

/** Removes the destination and reasons from the alerts and deliveries of erased persons. The alerts are deleted with the case's record. */
@Injectable()
export class ErasureService {
  constructor(private readonly erased: ErasedCases) {}

  reduceDue(portions: Portions): Promise<number> {
    return this.erased.reduceDue(portions, (tx, caseRefs, left) => tx.query('SELECT reduce_alerts($1, $2)', [caseRefs, left]));
  }
}
