import { Injectable } from '@nestjs/common';
import type {
  BarsChanged,
  SupportConfirmed,
  SupportDeclined,
  SupportLapsed,
  SupportRequested,
  SupportWithdrawn,
} from '@safeguard/contracts';
import type { Received } from '@safeguard/messaging';
import { AnswerService } from '../planned-return/answer.service.js';
import { followBars, storeConfirmations, storeDeclines, storeEnds, storeRequests } from './support.queries.js';

/** What reintegration-partner asked for and what partners keep open: a confirmation needs no second review, a lost one re-opens at once. */
@Injectable()
export class SupportService {
  constructor(private readonly answers: AnswerService) {}

  requested(batch: readonly Received<SupportRequested>[]): Promise<void> {
    return this.answers.record(batch, storeRequests);
  }

  confirmed(batch: readonly Received<SupportConfirmed>[]): Promise<void> {
    return this.answers.record(batch, storeConfirmations);
  }

  declined(batch: readonly Received<SupportDeclined>[]): Promise<void> {
    return this.answers.record(batch, storeDeclines);
  }

  ended(batch: readonly Received<SupportLapsed | SupportWithdrawn>[]): Promise<void> {
    return this.answers.record(batch, storeEnds);
  }

  barsChanged(batch: readonly Received<BarsChanged>[]): Promise<void> {
    return this.answers.record(batch, followBars);
  }
}
