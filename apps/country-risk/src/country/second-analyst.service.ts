import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { OtherEyes } from '@safeguard/messaging';
import type { Signer } from '@safeguard/messaging';
import { Problem } from '@safeguard/platform';

/** What makes a place look safer takes two analysts. */
@Injectable()
export class SecondAnalystService {
  constructor(private readonly eyes: OtherEyes) {}

  /** Whose word it was does not change: ask before the act, so that nobody waits for the answer under a lock. */
  async require(first: Signer, caller: Caller): Promise<void> {
    if (!(await this.eyes.areTwo(first, caller)))
      throw new Problem('second-analyst', 409, 'A second, different analyst has to confirm it.');
  }
}
