import { Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { HumanActsModule } from '../../case/act/human-acts.module.js';
import { CaseActModule } from '../../case/act/case-act.module.js';
import { EmergencyAccessController } from '../../travel/emergency-access/emergency-access.controller.js';
import { EmergencyAccessService } from '../../travel/emergency-access/emergency-access.service.js';
import { IdentityAccessController } from '../identity-access/identity-access.controller.js';
import { IdentityAccessService } from '../identity-access/identity-access.service.js';
import { RegistrationModule } from '../../registration/create/registration.module.js';
import { CaseStateModule } from '../../case/state/case-state.module.js';
import { SubjectExportController } from './subject-export.controller.js';
import { SubjectExportService } from './subject-export.service.js';
import { SubjectRecordsService } from './subject-records.service.js';

/** Ways in which somebody reads everything, or anything at all, about a person. */
@Module({})
export class SubjectExportModule {
  /** `files`: the module of evidence files, which is configured once. */
  static with(files: DynamicModule): DynamicModule {
    return {
      module: SubjectExportModule,
      imports: [CaseStateModule, CaseActModule, HumanActsModule, RegistrationModule, files],
      controllers: [SubjectExportController, EmergencyAccessController, IdentityAccessController],
      providers: [SubjectExportService, SubjectRecordsService, EmergencyAccessService, IdentityAccessService],
    };
  }
}
