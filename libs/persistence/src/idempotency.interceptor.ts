import { createHash } from 'node:crypto';
import { applyDecorators, Inject, Injectable, Optional, UseInterceptors } from '@nestjs/common';
import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import { ApiHeader } from '@nestjs/swagger';
import { Problem } from '@safeguard/platform';
import { catchError, from, Observable, switchMap, tap } from 'rxjs';
import { DataSource } from 'typeorm';
import type { AccessContext } from './access-context.js';
import { ANSWER_CIPHER, DIGEST_KEYING, decryptedAnswer, withIdempotency } from './idempotency-context.js';
import type { AnswerCipher, DigestKeying, PendingIdempotency } from './idempotency-context.js';
import { Transactions } from './transactions.js';

interface WriteRequest {
  readonly method: string;
  readonly originalUrl: string;
  readonly body: unknown;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly caller?: AccessContext;
}

/**
 * Returns the first response to a repeated write, without any effect. The key is stored in the same commit as the effect
 * (`Transactions.answer`). It is looked up only after a failure, so a normal request needs no extra round trip.
 */
@Injectable()
export class IdempotencyInterceptor implements NestInterceptor {
  constructor(
    @Inject(DataSource) private readonly dataSource: DataSource,
    @Optional() @Inject(ANSWER_CIPHER) private readonly cipher?: AnswerCipher,
    @Optional() @Inject(DIGEST_KEYING) private readonly keyed?: DigestKeying,
  ) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const pending = pendingOf(context.switchToHttp().getRequest<WriteRequest>(), this.cipher, this.keyed);
    const handled = new Observable<unknown>((subscriber) => withIdempotency(pending, () => next.handle().subscribe(subscriber)));
    return handled.pipe(
      tap(() => {
        if (!pending.remembered) throw new Error('An @Idempotent() handler must write through Transactions.answer');
      }),
      // Looks for a stored response after any error, because the request's own first success may have caused the refusal, for example by
      // raising the revision.
      catchError((error: unknown) => from(this.remembered(pending)).pipe(switchMap((answer) => answerOr(answer, error)))),
    );
  }

  private async remembered(pending: PendingIdempotency): Promise<{ answer: unknown } | undefined> {
    const { organisation, userId, key } = pending;
    // Reads in the account's own context, so that the database shows no other account's responses.
    const [row] = await new Transactions(this.dataSource).run({ organisation, userId, roles: [] }, (tx) =>
      tx.query<{ request_digest: string; answer: unknown }[]>(
        'SELECT request_digest, answer FROM idempotency_key WHERE organisation = $1 AND user_id = $2 AND key = $3',
        [organisation, userId, key],
      ),
    );
    if (row === undefined) return undefined;
    if (!pending.knownAs.includes(row.request_digest)) {
      throw new Problem('idempotency-key-reused', 409, 'This Idempotency-Key was used for another request. Use a new key.');
    }
    return { answer: decryptedAnswer(pending, row.answer) };
  }
}

function answerOr(stored: { answer: unknown } | undefined, error: unknown): Observable<unknown> {
  return new Observable((subscriber) => {
    if (stored === undefined) {
      subscriber.error(error);
      return;
    }
    subscriber.next(stored.answer ?? undefined);
    subscriber.complete();
  });
}

function pendingOf(request: WriteRequest, cipher: AnswerCipher | undefined, keyed: DigestKeying | undefined): PendingIdempotency {
  const key = request.headers['idempotency-key'];
  if (typeof key !== 'string' || !/^[\x21-\x7e]{1,200}$/.test(key)) {
    throw new Problem('idempotency-key-required', 400, 'Writes need an Idempotency-Key header of 1 to 200 visible characters.');
  }
  const { caller } = request;
  if (caller === undefined) throw new Error('@Idempotent() needs an authenticated caller');
  const plainDigest = createHash('sha256')
    .update(`${request.method} ${request.originalUrl}\n`)
    .update(JSON.stringify([request.headers['if-match'] ?? null, request.body ?? null]))
    .digest('hex');
  const knownAs = keyed?.(plainDigest) ?? [plainDigest];
  const [digest = plainDigest] = knownAs;
  return { organisation: caller.organisation, userId: caller.userId, key, digest, knownAs, seal: cipher, remembered: false };
}

/**
 * Marks a write handler. It requires an Idempotency-Key, returns the first response to a repeated request, and rejects the same key with
 * another body.
 */
export function Idempotent(): MethodDecorator & ClassDecorator {
  return applyDecorators(UseInterceptors(IdempotencyInterceptor), ApiHeader({ name: 'Idempotency-Key', required: true }));
}
