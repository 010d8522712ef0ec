import { AsyncLocalStorage } from 'node:async_hooks';
import { Injectable } from '@nestjs/common';
import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import { optionalRevisionOf } from '@safeguard/platform';
import type { FastifyRequest } from 'fastify';
import { Observable } from 'rxjs';

const sent = new AsyncLocalStorage<{ readonly referralId: string; readonly revision: number | undefined }>();

/**
 * Returns the current request's `If-Match`, or `none` if the header is missing. It applies only to the referral in the URL, although an
 * action may also write to another referral.
 */
export function readRevisionOf(referralId: string): number | 'none' | undefined {
  const request = sent.getStore();
  return request?.referralId === referralId ? (request.revision ?? 'none') : undefined;
}

/** Carries `If-Match` to `ReferralFiles`, so that no action has to pass it on. */
@Injectable()
export class ReadRevisionInterceptor implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const { headers, params } = context.switchToHttp().getRequest<FastifyRequest<{ Params: { referralId: string } }>>();
    const referralId = params.referralId.toLowerCase();
    const revision = optionalRevisionOf(headers);
    return new Observable((subscriber) => sent.run({ referralId, revision }, () => next.handle().subscribe(subscriber)));
  }
}
