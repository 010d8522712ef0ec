import { applyDecorators, createParamDecorator, SetMetadata } from '@nestjs/common';
import { ApiBearerAuth, ApiExtension } from '@nestjs/swagger';
import type { Caller } from './caller.js';
import type { Act } from './policy.js';

export const ALLOWED_ACT = 'safeguard:act';
export const IS_PUBLIC = 'safeguard:public';

/** Requires a role that `POLICY` lists for this action. */
export function Allows(act: Act): MethodDecorator {
  return applyDecorators(SetMetadata(ALLOWED_ACT, act), ApiBearerAuth(), ApiExtension('x-act', act));
}

/** Allows a route without sign-in. Use it only for routes that reveal nothing about any person. */
export const Public = (): MethodDecorator => applyDecorators(SetMetadata(IS_PUBLIC, true), ApiExtension('x-public', true));

/** A request that the guard admitted. */
export interface IdentifiedRequest {
  caller?: Caller;
}

/** A request of an authenticated caller, whether or not the guard admits it. */
export interface AttemptingRequest {
  attempt?: { readonly caller: Caller; readonly act: Act };
}

export const CurrentCaller = createParamDecorator<undefined, Caller>((_: undefined, context) => {
  const { caller } = context.switchToHttp().getRequest<IdentifiedRequest>();
  if (caller === undefined) throw new Error('a handler asked for its caller without @Allows');
  return caller;
});
