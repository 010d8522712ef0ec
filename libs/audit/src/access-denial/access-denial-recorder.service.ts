import { Injectable, Logger } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { isUuid } from '@safeguard/contracts';
import type { AttemptingRequest } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, isAccessDenial } from '@safeguard/platform';
import type { AnsweredRequest } from '@safeguard/platform';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { DenialCounter } from './denial-counter.js';

/** Returns the first id in the path, usually the case reference. Other path values are not logged, because they may contain a name. */
const referenceIn = ({ params }: FastifyRequest): string | undefined =>
  Object.values((params ?? {}) as Readonly<Record<string, unknown>>).find(isUuid);

/** Logs denied requests in the audit log before the response is sent. Repeated attempts produce only a few entries. */
@Injectable()
export class Refusals implements OnModuleInit {
  private readonly logger = new Logger('Access');
  private readonly denials = new DenialCounter();

  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    private readonly host: HttpAdapterHost,
  ) {}

  onModuleInit(): void {
    this.host.httpAdapter.getInstance<FastifyInstance>().addHook('onSend', (request) => this.recordDenial(request));
  }

  private async recordDenial(request: FastifyRequest & AttemptingRequest & AnsweredRequest): Promise<void> {
    const { attempt, problem } = request;
    if (attempt === undefined || problem === undefined || !isAccessDenial(problem)) return;
    const { caller, act } = attempt;
    const reference = referenceIn(request)?.toLowerCase();
    const what = `${act} ${reference ?? ''}`;
    const counted = this.denials.count(caller.userId, what);
    if (counted === undefined) return;
    const { times, isSummary } = counted;
    const detail = isSummary ? { refusal: 'many', times } : { refusal: problem.slug, act, times };
    const subject = isSummary ? caller.userId : (reference ?? caller.userId);
    try {
      await this.transactions.run(caller, (tx) => recordAudit(tx, { action: 'access.refuse', caller, subject, detail }, this.clock.now()));
    } catch (error) {
      this.denials.markUnwritten(caller.userId, what, counted);
      this.logger.error({ err: error, act }, 'a refusal could not be put on record');
    }
  }
}
