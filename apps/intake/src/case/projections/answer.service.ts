import { Injectable } from '@nestjs/common';
import { Inbox, Reject } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { unknownCases } from './answered-cases.js';
import type { AnsweredCase } from './answered-cases.js';
import { CaseStateService } from '../state/case-state.service.js';
import type { DerivedCase } from '../state/case-state.service.js';

/** Writes the answers of a batch in one statement, the returns locked in order of id first; tells which cases it found. */
export type RecordAnswers<T> = (tx: Tx, answers: readonly T[], at: Date) => Promise<AnsweredCase[]>;

/** Cases of one transaction, once a message speaks of several: nobody waits long for one of them. */
const AT_ONCE = 128;

/** Whatever another service answers: marks, rows, states and what leaves, in one transaction for the whole batch. */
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

  /** Messages that answer for several cases each; of one transaction are as many as answer for `AT_ONCE` cases. */
  async recordShared<M extends { readonly cases: readonly unknown[] }, T extends { readonly caseRef: string }>(
    batch: readonly Received<M>[],
    answersIn: (message: M) => readonly T[],
    write: RecordAnswers<T>,
  ): Promise<void> {
    const part: Received<M>[] = [];
    let cases = 0;
    for (const [index, received] of batch.entries()) {
      part.push(received);
      cases += received.data.cases.length;
      if (cases < AT_ONCE && index < batch.length - 1) continue;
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
    // The time under the lock of the cases: of an alert and its end the later one counts.
    const at = this.clock.now();
    const unknown = unknownCases(
      answers.map(({ caseRef }) => caseRef),
      found,
    );
    // One of a batch: it is handled again one by one, and only this message goes to the dead letters.
    if (unknown.length > 0) throw new Reject(`no case ${unknown.join(', ')} here`, 'unknown-case');
    const cases = await this.states.rederive(
      tx,
      found.map(({ return_id }) => return_id),
      at,
    );
    await afterwards?.(tx, cases, at);
  }
}
