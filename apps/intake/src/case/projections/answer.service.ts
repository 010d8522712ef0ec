import { Injectable } from '@nestjs/common';
import { Inbox, Reject } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { unknownCases } from './answered-cases.js';
import type { AnsweredCase } from './answered-cases.js';
import { CaseStateService } from '../state/case-state.service.js';
import type { DerivedCase } from '../state/case-state.service.js';

/** Locks the returns in id order, writes a batch of replies from other services in one statement, and returns the cases it found. */
export type RecordAnswers<T> = (tx: Tx, answers: readonly T[], at: Date) => Promise<AnsweredCase[]>;

/** The target number of cases per transaction for messages that cover several cases. It keeps lock waits short. */
const CASES_PER_TRANSACTION = 128;

/** Records replies from other services. One transaction per batch writes the inbox entries, rows, states and outgoing messages. */
@Injectable()
export class AnswerService {
  constructor(
    private readonly inbox: Inbox,
    private readonly states: CaseStateService,
    private readonly clock: Clock,
  ) {}

  async record<T extends { readonly caseRef: string }>(
    batch: readonly Received<T>[],
    write: RecordAnswers<T>,
    afterwards?: (tx: Tx, cases: readonly DerivedCase[], at: Date) => Promise<void>,
  ): Promise<void> {
    await this.inbox.batch(batch, (tx, answers) => this.write(tx, answers, write, afterwards));
  }

  /** Records messages that each cover several cases, grouped into transactions of about `CASES_PER_TRANSACTION` cases. */
  async recordMultiCase<M extends { readonly cases: readonly unknown[] }, T extends { readonly caseRef: string }>(
    batch: readonly Received<M>[],
    answersIn: (message: M) => readonly T[],
    write: RecordAnswers<T>,
  ): Promise<void> {
    const part: Received<M>[] = [];
    let cases = 0;
    for (const [index, received] of batch.entries()) {
      part.push(received);
      cases += received.data.cases.length;
      if (cases < CASES_PER_TRANSACTION && index < batch.length - 1) continue;
      await this.inbox.batch(part.splice(0), (tx, messages) => this.write(tx, messages.flatMap(answersIn), write));
      cases = 0;
    }
  }

  private async write<T extends { readonly caseRef: string }>(
    tx: Tx,
    answers: readonly T[],
    write: RecordAnswers<T>,
    afterwards?: (tx: Tx, cases: readonly DerivedCase[], at: Date) => Promise<void>,
  ): Promise<void> {
    const found = await write(tx, answers, this.clock.now());
    // Reads the time while the cases are locked, because the later timestamp decides between raising and clearing an alert.
    const at = this.clock.now();
    const unknown = unknownCases(
      answers.map(({ caseRef }) => caseRef),
      found,
    );
    // A rejected batch is retried one message at a time, so only this message becomes a dead letter.
    if (unknown.length > 0) throw new Reject(`no case ${unknown.join(', ')} here`, 'unknown-case');
    const cases = await this.states.rederive(
      tx,
      found.map(({ return_id }) => return_id),
      at,
    );
    await afterwards?.(tx, cases, at);
  }
}
