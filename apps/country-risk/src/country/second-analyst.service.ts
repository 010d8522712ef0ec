import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { SecondPersonCheck } from '@safeguard/messaging';
import type { Signer } from '@safeguard/messaging';
import { Problem } from '@safeguard/platform';

/** Enforces that a change which makes a place look safer needs two analysts. */
@Injectable()
export class SecondAnalystService {
  constructor(private readonly secondPersonCheck: SecondPersonCheck) {}

  /**
   * Requires the caller to be a different person from the first analyst. Call this before taking any lock, because it waits for intake's
   * reply. The first analyst cannot change meanwhile.
   */
  async require(first: Signer, caller: Caller): Promise<void> {
    if (!(await this.secondPersonCheck.areDifferentPeople(first, caller)))
      throw new Problem('second-analyst', 409, 'A different analyst must confirm this.');
  }
}

/**
 * Checks, under the lock, that the end request is unchanged. Since it was read, it may have been cancelled or replaced by another analyst's
 * request.
 */
export function requireSameRequester(read: string | null | undefined, now: string | null | undefined): void {
  if (read != null && read !== now) throw new Problem('revision-changed', 412, 'Another analyst has since decided to keep it in force.');
}
