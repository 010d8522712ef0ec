import { Module } from '@nestjs/common';
import { CaseActModule } from '../../case/act/case-act.module.js';
import { HumanActsModule } from '../../case/act/human-acts.module.js';
import { HandoverController } from './handover.controller.js';
import { HandoverService } from './handover.service.js';

/** Needs the `IdentityVault` of the application. */
@Module({ imports: [CaseActModule, HumanActsModule], controllers: [HandoverController], providers: [HandoverService] })
export class HandoverModule {}
