import { Catch, Controller, Injectable, UseFilters, UseGuards, UseInterceptors, UsePipes } from '@nestjs/common';
import type { CanActivate, ExceptionFilter, ExecutionContext, NestInterceptor, PipeTransform } from '@nestjs/common';
import { Ctx, EventPattern, MessagePattern, Payload } from '@nestjs/microservices';
import {
  CitationQuestion,
  ConcernRaised,
  FollowUpRecorded,
  messageOf,
  ReturnClosed,
  ReturnDeparted,
  ReturnErased,
  ReturnReopened,
  ReturnRevised,
  ReturnSubmitted,
  ReturnWithdrawn,
  ReviewBasisQuestion,
  ReviewsQuestion,
  RiskReviewReasonsQuestion,
  RiskReviewStandingQuestion,
  StandingAnswer,
} from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { currentTrace, newId, Problem } from '@safeguard/platform';
import { testDatabase, testVhost, until } from '@safeguard/testing';
import type { TestDatabase, TestVhost } from '@safeguard/testing';
import pg from 'pg';
import { concat, from, map, Observable, throwError, timer } from 'rxjs';
import { CountryRiskConsumer, Probe, serviceUnderTest, submitted, TEST_SCHEMA } from '../test/harness.js';
import type { ServiceUnderTest } from '../test/harness.js';
import { DeliveryContext, EVENTS_EXCHANGE, Outbox, RabbitMqClient } from './index.js';
import type { Received } from './index.js';

let vhost: TestVhost;
let database: TestDatabase;
let risk: ServiceUnderTest;
let db: pg.Pool;
let probe: Probe;

/** What happened, in order. */
const log: string[] = [];
const act: { onSubmitted: (batch: Received<ReturnSubmitted>[]) => unknown } = { onSubmitted: () => undefined };

@Injectable()
class Guard implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    log.push(`guard ${context.getType()}`);
    return true;
  }
}

@Injectable()
class Interceptor implements NestInterceptor {
  intercept(_: ExecutionContext, next: { handle(): Observable<unknown> }): Observable<unknown> {
    log.push('interceptor before');
    return next.handle().pipe(
      map((value) => {
        log.push('interceptor after');
        return value;
      }),
    );
  }
}

@Injectable()
class Pipe implements PipeTransform {
  transform(value: unknown): unknown {
    if (Array.isArray(value)) log.push(`pipe ${String(value.length)}`);
    return value;
  }
}

class Translated extends Error {}

@Catch(Translated)
class OwnFilter implements ExceptionFilter {
  catch(): Observable<never> {
    log.push('own filter');
    return throwError(() => new Error('translated by the handler’s own filter'));
  }
}

@Controller()
class Consumer {
  @UseGuards(Guard)
  @UseInterceptors(Interceptor)
  @UsePipes(Pipe)
  @UseFilters(OwnFilter)
  @EventPattern<string>(ReturnSubmitted.type)
  onSubmitted(@Payload() batch: Received<ReturnSubmitted>[], @Ctx() context: DeliveryContext): unknown {
    log.push(`handler ${context.getQueue()} ${context.getType()} ${String(context.getIds().length)}`);
    return act.onSubmitted(batch);
  }

  @EventPattern<string>(ReturnWithdrawn.type) onWithdrawn(): Observable<number> {
    return concat(
      timer(0),
      timer(20),
      throwError(() => new Error('from an observable')),
    );
  }

  @EventPattern<string[]>(
    [ReturnRevised, ReturnClosed, ReturnReopened, ReturnDeparted, ReturnErased, FollowUpRecorded, ConcernRaised].map(({ type }) => type),
  )
  onOthers(): void {
    return undefined;
  }

  @MessagePattern<string>(RiskReviewStandingQuestion.type) answer(): Observable<unknown> {
    return from([{ stands: true, reasons: [`trace-${currentTrace()?.traceId ?? ''}`] }]);
  }

  @MessagePattern<string>(ReviewBasisQuestion.type) basis(): object {
    return {};
  }
  @MessagePattern<string>(CitationQuestion.type) citation(): object {
    return {};
  }
  @MessagePattern<string>(ReviewsQuestion.type) reviews(): object {
    return { reviews: [] };
  }

  @MessagePattern<string>(RiskReviewReasonsQuestion.type) reasons(): object {
    return { safeguards: [], destination: {} };
  }
}

beforeAll(async () => {
  vhost = await testVhost();
  database = await testDatabase('country-risk', TEST_SCHEMA);
  db = new pg.Pool({ connectionString: database.superUrl });
  risk = await start([Consumer]);
  probe = await Probe.open(vhost.url);
});

afterAll(async () => {
  await risk.app.close();
  await db.end();
  await probe.close();
  await database.drop();
  await vhost.remove();
});

beforeEach(async () => {
  log.length = 0;
  act.onSubmitted = () => undefined;
  await db.query('TRUNCATE dead_letter');
});

const start = (controllers: readonly (new (...args: never[]) => object)[]): Promise<ServiceUnderTest> =>
  serviceUnderTest({
    service: 'country-risk',
    amqpUrl: vhost.url,
    databaseUrl: database.ownerUrl,
    controllers,
    consuming: true,
    tuning: { ladderMs: [60, 120, 180, 240] },
  });

const deadLetter = (): Promise<{ reason: string; error: string }> =>
  until(async () => (await db.query('SELECT reason, error FROM dead_letter')).rows[0] as { reason: string; error: string } | undefined);
const about = { caseRef: newId(), revision: 1, version: 1, authority: 'a', destinationCountry: null, at: '2026-03-01T00:00:00Z' };

test('Nest’s guards, interceptors, pipes and context work on handlers', async () => {
  await probe.sendEvent(submitted());
  await until(() => log.includes('interceptor after'));
  expect(log).toEqual(['guard rpc', 'interceptor before', 'pipe 1', 'handler country-risk.events return.submitted 1', 'interceptor after']);
});

test('a message sent by a handler continues the trace of the incoming message about the same case', async () => {
  const sent = await probe.tap(EVENTS_EXCHANGE, ReturnRevised.type);
  act.onSubmitted = (batch) => {
    const next = batch.map(({ data }) => messageOf(ReturnRevised, data));
    return risk.app.get(Transactions).run(SYSTEM, (tx) => risk.app.get(Outbox).add(tx, next));
  };
  const traceparentOf = (caseRef: string): string => `00-${caseRef.replaceAll('-', '')}`;
  const messages = Array.from({ length: 20 }, () => submitted());
  await Promise.all(
    messages.map((message) =>
      probe.sendEvent(message, { headers: { traceparent: `${traceparentOf(message.caseRef)}-00f067aa0ba902b7-01` } }),
    ),
  );
  await until(() => sent.length >= messages.length);
  for (const { headers } of sent.map(({ properties }) => properties))
    expect(headers?.['traceparent']).toMatch(traceparentOf(String(headers?.['cloudEvents:subject'])));
});

test('an observable is awaited to its end, so an error after its first value fails the message with that cause', async () => {
  await probe.sendEvent(messageOf(ReturnWithdrawn, { ...about, by: 'person' }));
  expect(await deadLetter()).toEqual({ reason: 'retries-exhausted', error: 'Error: from an observable' });
});

test('the cause of a failure reaches the dead letter, not "Internal server error"', async () => {
  act.onSubmitted = () => {
    throw new RangeError('year 12 of 10');
  };
  await probe.sendEvent(submitted());
  expect(await deadLetter()).toEqual({ reason: 'retries-exhausted', error: 'RangeError: year 12 of 10' });
});

test('a handler’s own filter runs first', async () => {
  act.onSubmitted = () => {
    throw new Translated();
  };
  await probe.sendEvent(submitted());
  expect((await deadLetter()).error).toBe('Error: translated by the handler’s own filter');
  expect(log).toContain('own filter');
});

test('a problem thrown by a use case keeps its text, and invalid input is dead-lettered at once', async () => {
  act.onSubmitted = () => {
    throw new Problem('invalid-fields', 422, 'Some fields are invalid. Correct those listed in `errors`.');
  };
  await probe.sendEvent(submitted());
  expect(await deadLetter()).toEqual({
    reason: 'rejected',
    error: 'Problem: invalid-fields: Some fields are invalid. Correct those listed in `errors`.',
  });
});

test('a question is answered from an observable, in the caller’s trace', async () => {
  const question = messageOf(RiskReviewStandingQuestion, { caseRef: newId(), revision: 1, reviewId: newId() });
  const answer = await until(() =>
    risk.app
      .get(RabbitMqClient)
      .ask(question, StandingAnswer, { timeoutMs: 2_000 })
      .catch(() => undefined),
  );
  expect(answer.reasons[0]).toMatch(/^trace-[0-9a-f]{32}$/);
});

@Controller()
class Half {
  @EventPattern<string>(ReturnSubmitted.type) onSubmitted(): void {
    return undefined;
  }
}

@Controller()
class TooMuch {
  @EventPattern<string>('return.approved') onApproved(): void {
    return undefined;
  }
}

@Controller()
class Twice {
  @EventPattern<string>(ReturnDeparted.type) onDeparted(): void {
    return undefined;
  }
}

test.each([
  ['misses an event', [Half], 'no handler for return.revised, return.withdrawn, return.closed, return.reopened, return.departed'],
  ['handles one that is not its own', [CountryRiskConsumer, TooMuch], 'handlers that the contracts do not know: return.approved'],
  ['handles one twice', [CountryRiskConsumer, Twice], 'More than one handler for return.departed'],
])('a service that %s does not start', async (_, controllers, text) => {
  await expect(start(controllers)).rejects.toThrow(text);
});
