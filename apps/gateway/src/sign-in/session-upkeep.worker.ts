import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { GatewayConfig } from '../gateway.config.js';
import { Sessions } from '../session/session.service.js';
import { PendingSignIns } from './pending.service.js';
import { SignOut } from './sign-out.service.js';

/** With every heartbeat: streams end with their sessions, whoever ended those, and what is over is deleted. */
@Injectable()
export class SessionUpkeep extends DueTasks {
  constructor(signOut: SignOut, sessions: Sessions, pending: PendingSignIns, { GATEWAY_HEARTBEAT_SECONDS }: GatewayConfig) {
    super(GATEWAY_HEARTBEAT_SECONDS * 1_000, [
      { name: 'streams of ended sessions', run: () => signOut.endOrphans().then(() => 0), byAnyClock: true },
      { name: 'ended sessions', run: () => sessions.purge() },
      { name: 'abandoned sign-ins', run: () => pending.purge() },
    ]);
  }
}
