import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum.js';
import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import { pointerSegment } from '@safeguard/contracts';
import type { FastifyRequest } from 'fastify';
import type { Observable } from 'rxjs';
import { FieldProblems } from '../problem/problem.js';

const readers = new WeakMap<object, boolean>();

/** Whether the handler reads a query; what it declares there is checked field by field. */
function readsQuery(context: ExecutionContext): boolean {
  const handler = context.getHandler();
  const known = readers.get(handler);
  if (known !== undefined) return known;
  const declared = (Reflect.getMetadata(ROUTE_ARGS_METADATA, context.getClass(), handler.name) ?? {}) as object;
  const reads = Object.keys(declared).some((key) => key.startsWith(`${String(RouteParamtypes.QUERY)}:`));
  readers.set(handler, reads);
  return reads;
}

function refuseFields(given: unknown, prefix: string, detail: string): void {
  const names = Object.keys(given ?? {}).slice(0, 20);
  if (names.length === 0) return;
  throw new FieldProblems(names.map((name) => ({ pointer: `${prefix}${pointerSegment(name)}`, rule: 'unknown-field', detail })));
}

/**
 * Refuses parameters that nobody reads: whoever writes `?draft=true` at an address that knows no such thing must not find
 * that something else was done.
 */
export class RefuseUndeclaredQuery implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    if (context.getType() === 'http' && !readsQuery(context)) {
      refuseFields(context.switchToHttp().getRequest<FastifyRequest>().query, '?', 'is not a known field');
    }
    return next.handle();
  }
}

/** For a write whose conditions stand in the query: one that was put into the body must not be passed over. */
export class RefuseBody implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    refuseFields(context.switchToHttp().getRequest<FastifyRequest>().body, '#/', 'is not read: this call takes query parameters only');
    return next.handle();
  }
}
