import { Injectable } from '@nestjs/common';
import { CallerInterceptor } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Presence } from './presence.service.js';

/** Records the caller's organisation and roles on each request, because the last sign-in decides which alerts a user is mailed. */
@Injectable()
export class PresenceInterceptor extends CallerInterceptor {
  constructor(private readonly presence: Presence) {
    super();
  }

  protected override onCaller(caller: Caller): Promise<void> {
    return this.presence.record(caller);
  }
}
