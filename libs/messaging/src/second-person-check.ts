import { Injectable } from '@nestjs/common';
import { messageOf, SamePersonAnswer, SamePersonQuestion } from '@safeguard/contracts';
import { refuseUnlessPerson } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Problem } from '@safeguard/platform';
import { NoAnswer } from './failure.js';
import { RabbitMqClient } from './rabbitmq.client.js';

const TIMEOUT_MS = 5_000;

/** A signatory: the account, and the digest of the person behind it if the issuer provides one. */
export interface Signer {
  readonly userId: string;
  readonly person?: string | null | undefined;
}

/**
 * Checks that a second signature comes from a different person. Two accounts of one person count as one signatory
 * (docs/concepts/data-protection.md).
 */
@Injectable()
export class SecondPersonCheck {
  constructor(private readonly client: RabbitMqClient) {}

  /**
   * Whether these are two people, according to their issuers and the operator's account links. Throws `service-unavailable` (503) if that
   * cannot be checked. Throws `human-decision` (403) if the second is a machine, whose key the first signatory may hold.
   */
  async areDifferentPeople(one: Signer, other: Signer & Pick<Caller, 'machine' | 'authenticatedAt'>): Promise<boolean> {
    refuseUnlessPerson(other);
    if (one.userId === other.userId) return false;
    if (typeof one.person === 'string' && one.person === other.person) return false;
    const question = messageOf(SamePersonQuestion, { accounts: [one.userId, other.userId] });
    try {
      return !(await this.client.ask(question, SamePersonAnswer, { timeoutMs: TIMEOUT_MS })).same;
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      throw new Problem('service-unavailable', 503, 'The second-person check is temporarily unavailable. Try again later.');
    }
  }
}
