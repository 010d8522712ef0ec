import { Module } from '@nestjs/common';
import { CaseModule } from '../case/case.module.js';
import { RegistrationModule } from '../registration/registration.module.js';
import { DecisionOutlookController } from './approval/decision-outlook.controller.js';
import { DecisionOutlookService } from './approval/decision-outlook.service.js';
import { DecisionController } from './approval/decision.controller.js';
import { DecisionService } from './approval/decision.service.js';
import { FreshnessService } from './approval/freshness.service.js';
import { ReconfirmationService } from './approval/reconfirmation.service.js';
import { LiftController } from './lift/lift.controller.js';
import { LiftService } from './lift/lift.service.js';
import { ObjectionController } from './objection/objection.controller.js';
import { ObjectionService } from './objection/objection.service.js';
import { StopController } from './stop/stop.controller.js';
import { StopService } from './stop/stop.service.js';
import { RestoreService } from './suspension/restore.service.js';
import { RestoreWorker } from './suspension/restore.worker.js';
import { SuspensionController } from './suspension/suspension.controller.js';
import { SuspensionService } from './suspension/suspension.service.js';
import { WithdrawalController } from './withdrawal/withdrawal.controller.js';
import { WithdrawalService } from './withdrawal/withdrawal.service.js';

/** Layer 7: approval, waivers, objections, stops, suspensions and withdrawal. */
@Module({
  imports: [CaseModule, RegistrationModule],
  controllers: [
    DecisionController,
    DecisionOutlookController,
    LiftController,
    ObjectionController,
    StopController,
    SuspensionController,
    WithdrawalController,
  ],
  providers: [
    DecisionOutlookService,
    DecisionService,
    LiftService,
    ObjectionService,
    ReconfirmationService,
    RestoreService,
    RestoreWorker,
    FreshnessService,
    StopService,
    SuspensionService,
    WithdrawalService,
  ],
  exports: [FreshnessService, StopService],
})
export class DecisionModule {}
