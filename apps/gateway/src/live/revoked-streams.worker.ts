import { Injectable } from '@nestjs/common';
import { TokenVerifier } from '@safeguard/identity';
import { DueTasks } from '@safeguard/platform';
import { LiveStreams } from './live-streams.service.js';

/** Ends the streams of revoked accounts. An open stream makes no further request at which its token could be refused. */
@Injectable()
export class RevokedStreams extends DueTasks {
  protected override readonly restsWhileIdle = false;

  constructor(streams: LiveStreams, tokens: TokenVerifier) {
    const run = (): Promise<number> => streams.endRevoked((caller) => tokens.isRevoked(caller)).then(() => 0);
    super('1s', [
      { id: 'streams of revoked accounts', description: 'Ends the live streams of revoked accounts.', run, runsWhileClockInDoubt: true },
    ]);
  }
}
