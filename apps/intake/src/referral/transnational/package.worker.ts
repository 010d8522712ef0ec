import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { PackageInbox } from './package-inbox.service.js';
import { PackageRevocations } from './package-revocations.service.js';

@Injectable()
export class PackageWorker extends DueTasks {
  constructor(inbox: PackageInbox, revocations: PackageRevocations) {
    super('1m', [
      { id: 'expired packages', description: 'Deletes the content of expired transnational packages.', run: () => inbox.expire() },
      {
        id: 'package revocations',
        description: 'Tells the recipient that withdrawn consent has revoked a package.',
        run: (portions) => revocations.deliverDue(portions),
      },
    ]);
  }
}
