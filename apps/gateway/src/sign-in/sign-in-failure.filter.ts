import { Catch } from '@nestjs/common';
import { ProblemFilter } from '@safeguard/platform';
import type { Problem } from '@safeguard/platform';
import type { FastifyReply } from 'fastify';
import type { Failure } from '../page/catalogues.js';
import { localeOf } from '../page/gateway-page.js';
import { showPage } from '../page/show-page.service.js';
import { failurePage } from './sign-in-pages.js';
import { isSignInRefusal } from '../page/sign-in-refusal.js';

/** Shows sign-in failures to browsers as a page in their language. Other clients get the problem response. */
@Catch()
export class SignInFailureFilter extends ProblemFilter {
  protected override answer(reply: FastifyReply, problem: Problem): void {
    const { request } = reply;
    if (!/\btext\/html\b/.test(request.headers.accept ?? '')) super.answer(reply, problem);
    else showPage(reply.headers(problem.headers), problem.status, failurePage(localeOf(request), failureOf(problem)));
  }
}

function failureOf({ slug, status, members: { reason } }: Problem): Failure {
  if (isSignInRefusal(reason)) return reason;
  if (slug === 'sign-in-over') return 'over';
  if (status === 401) return 'ended';
  return status === 404 || status === 422 ? 'wrong-address' : 'away';
}
