import { Injectable } from '@nestjs/common';
import { MINUTE_MS } from '@safeguard/contracts';
import { DueTasks } from '@safeguard/platform';
import { PackageInbox } from './package-inbox.service.js';

@Injectable()
export class PackageWorker extends DueTasks {
  constructor(inbox: PackageInbox) {
    super(MINUTE_MS, [{ name: 'expired packages', run: () => inbox.expire() }]);
  }
}
