import { Injectable, Logger } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { isUuid } from '@safeguard/contracts';
import type { AttemptingRequest } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, isRefusal } from '@safeguard/platform';
import type { AnsweredRequest } from '@safeguard/platform';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { Repetitions } from './repetitions.js';

/** The first reference in the address, of the case as a rule. Whatever else somebody writes there may be a name. */
const referenceIn = ({ params }: FastifyRequest): string | undefined =>
  Object.values((params ?? {}) as Readonly<Record<string, unknown>>).find(isUuid);

/** Puts on record who was refused what they have no right to: before they are answered, and however often they try in few entries. */
@Injectable()
export class Refusals implements OnModuleInit {
  private readonly logger = new Logger('Access');
  private readonly repetitions = new Repetitions();

  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    private readonly host: HttpAdapterHost,
  ) {}

  onModuleInit(): void {
    this.host.httpAdapter.getInstance<FastifyInstance>().addHook('onSend', (request) => this.note(request));
  }

  private async note(request: FastifyRequest & AttemptingRequest & AnsweredRequest): Promise<void> {
    const { attempt, problem } = request;
    if (attempt === undefined || problem === undefined || !isRefusal(problem)) return;
    const { caller, act } = attempt;
    const reference = referenceIn(request)?.toLowerCase();
    const what = `${act} ${reference ?? ''}`;
    const counted = this.repetitions.count(caller.userId, what);
    if (counted === undefined) return;
    const { times, isSummary } = counted;
    const detail = isSummary ? { refusal: 'many', times } : { refusal: problem.slug, act, times };
    const subject = isSummary ? caller.userId : (reference ?? caller.userId);
    try {
      await this.transactions.run(caller, (tx) => recordAudit(tx, { action: 'access.refuse', caller, subject, detail }, this.clock.now()));
    } catch (error) {
      this.repetitions.unrecorded(caller.userId, what, counted);
      this.logger.error({ err: error, act }, 'a refusal could not be put on record');
    }
  }
}
