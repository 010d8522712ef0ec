import { Module } from '@nestjs/common';
import { OversightModule } from '../oversight/oversight.module.js';
import { RegistrationModule } from '../registration/registration.module.js';
import { LostComplaintTexts } from './lost-complaint-texts.service.js';
import { UpgradesWorker } from './upgrades.worker.js';

/** Layer 12: one-off backfills of data that an earlier release stored. */
@Module({ imports: [RegistrationModule, OversightModule], providers: [LostComplaintTexts, UpgradesWorker] })
export class UpgradesModule {}
