import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { GatewayConfig } from '../gateway.config.js';
import { Sessions } from '../session/session.service.js';
import { PendingSignIns } from './pending.service.js';
import { SignOut } from './sign-out.service.js';

/** On every heartbeat, ends the streams of ended sessions and deletes expired sessions and sign-ins. */
@Injectable()
export class SessionMaintenance extends DueTasks {
  constructor(signOut: SignOut, sessions: Sessions, pending: PendingSignIns, { GATEWAY_HEARTBEAT_SECONDS }: GatewayConfig) {
    super(GATEWAY_HEARTBEAT_SECONDS * 1_000, [
      {
        id: 'streams of ended sessions',
        description: 'Ends the live streams of ended sessions.',
        run: () => signOut.endOrphans().then(() => 0),
        runsWhileClockInDoubt: true,
      },
      { id: 'ended sessions', description: 'Deletes expired sessions.', run: () => sessions.purge() },
      { id: 'abandoned sign-ins', description: 'Deletes sign-ins that were never completed.', run: () => pending.purge() },
    ]);
  }
}
