import { Catch, Logger } from '@nestjs/common';
import type { ArgumentsHost, ExceptionFilter } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { throwError } from 'rxjs';
import type { Observable } from 'rxjs';
import type { Trace } from '../trace.js';
import { databaseErrorOf } from './failure.js';
import { problemOf } from './problem-of.js';
import { Problem } from './problem.js';
import { bodyTooLarge } from './too-large.js';

/** The one place where errors become HTTP responses. Errors of message handlers are rethrown unchanged for the transport. */
@Catch()
export class ProblemFilter implements ExceptionFilter {
  private readonly logger = new Logger('Problem');

  catch(error: unknown, host: ArgumentsHost): Observable<never> | undefined {
    if (host.getType() !== 'http') return throwError(() => error);
    const reply = host.switchToHttp().getResponse<FastifyReply>();
    const found = problemOf(error);
    // Fastify's own 413 does not say which limit applied.
    const problem = found.status === 413 && !(error instanceof Problem) ? bodyTooLarge(reply.request.routeOptions.bodyLimit) : found;
    if (!isLeftUnread(reply, error)) this.log(problem, error);
    this.answer(reply, problem);
    return undefined;
  }

  /** Subclasses override this to show a page instead. */
  protected answer(reply: FastifyReply, problem: Problem): void {
    sendProblem(reply, problem);
  }

  private log(problem: Problem, error: unknown): void {
    if (error instanceof Problem) return; // A problem is deliberate, and the code that threw it has logged anything relevant.
    if (problem.status >= 500 && problem.slug === 'internal-error') {
      this.logger.error({ err: error, problem: problem.slug }, 'request failed');
    } else if (problem.status >= 500 || (problem.status !== 404 && databaseErrorOf(error) !== undefined)) {
      this.logger.warn({ err: error, problem: problem.slug }, 'request could not be served');
    }
  }
}

/** Whether the error only reports that the response stream ended because the client disconnected. */
function isLeftUnread(reply: FastifyReply, error: unknown): boolean {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return (code === 'UND_ERR_ABORTED' || code === 'ERR_STREAM_PREMATURE_CLOSE') && reply.raw.destroyed;
}

/** Absent only if the URL was so malformed that no hook ran. */
function traceIdOf(reply: FastifyReply): string | undefined {
  return (reply.request as { readonly trace?: Trace }).trace?.traceId;
}

/** A request whose response was a problem. */
export interface AnsweredRequest {
  problem?: Problem;
}

export function sendProblem(reply: FastifyReply, problem: Problem): void {
  if (reply.sent) return;
  (reply.request as AnsweredRequest).problem = problem;
  reply
    .code(problem.status)
    .headers(problem.headers)
    .header('content-type', 'application/problem+json; charset=utf-8')
    .header('cache-control', 'no-store')
    .send(JSON.stringify(problem.toBody(traceIdOf(reply))));
}
