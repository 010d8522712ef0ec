import { applyDecorators, Param, Post, UseInterceptors } from '@nestjs/common';
import { ApiCreatedResponse, ApiHeader, ApiOperation } from '@nestjs/swagger';
import { Allows } from '@safeguard/identity';
import type { Act } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import type { Constructor } from '@safeguard/platform';
import { ReferralAnswerView } from './fields.dto.js';
import { ReadRevisionInterceptor } from './file/read-revision.interceptor.js';

export const ReferralId = (): ParameterDecorator => Param('referralId', UuidPipe);

interface Route {
  readonly summary: string;
  readonly problems?: readonly string[];
  readonly answer?: Constructor;
}

/** Declares a write route below `/api/referrals/:referralId` that goes through `ReferralFiles.act`. */
export const ReferralAction = (path: string, right: Act, { summary, problems = [], answer = ReferralAnswerView }: Route): MethodDecorator =>
  applyDecorators(
    Post(path),
    Allows(right),
    Idempotent(),
    UseInterceptors(ReadRevisionInterceptor),
    ApiHeader({
      name: 'If-Match',
      required: false,
      description: 'The revision that you read. Required to replace another account’s entry',
    }),
    ApiOperation({ summary }),
    ApiCreatedResponse({ type: answer }),
    ApiProblems(
      'not-found',
      'referral-closed',
      'revision-changed',
      'revision-required',
      'invalid-fields',
      'identity-unreadable',
      ...problems,
    ),
  );
