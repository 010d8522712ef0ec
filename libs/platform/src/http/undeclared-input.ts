import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum.js';
import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import { pointerSegment } from '@safeguard/contracts';
import type { FastifyRequest } from 'fastify';
import type { Observable } from 'rxjs';
import { FieldProblems } from '../problem/problem.js';

const parameters = new WeakMap<object, number[]>();

/** Whether the handler declares one of these request parts as a parameter. A declared part is validated field by field. */
function reads(context: ExecutionContext, ...parts: RouteParamtypes[]): boolean {
  const handler = context.getHandler();
  let taken = parameters.get(handler);
  if (taken === undefined) {
    const declared = (Reflect.getMetadata(ROUTE_ARGS_METADATA, context.getClass(), handler.name) ?? {}) as object;
    taken = Object.keys(declared).map((key) => Number(key.split(':')[0]));
    parameters.set(handler, taken);
  }
  return parts.some((part) => taken.includes(part));
}

function refuseFields(given: unknown, prefix: string, detail: string): void {
  const names = Object.keys(given ?? {}).slice(0, 20);
  if (names.length === 0) return;
  throw new FieldProblems(names.map((name) => ({ pointer: `${prefix}${pointerSegment(name)}`, rule: 'unknown-field', detail })));
}

/**
 * Rejects query parameters and body fields that the handler does not read. A caller who sends an unsupported `?draft=true`, or a filter in
 * the body, must not have it silently ignored.
 */
export class RefuseUndeclaredInput implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    if (context.getType() === 'http') {
      const { query, body } = context.switchToHttp().getRequest<FastifyRequest>();
      if (!reads(context, RouteParamtypes.QUERY)) refuseFields(query, '?', 'is not a known field');
      if (!reads(context, RouteParamtypes.BODY, RouteParamtypes.REQUEST)) refuseFields(body, '#/', 'is not read: this call takes no body');
    }
    return next.handle();
  }
}
