import { Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { CaseActModule } from '../../case/act/case-act.module.js';
import { RegistrationModule } from '../../registration/create/registration.module.js';
import { SupportModule } from '../../case/projections/support/support.module.js';
import { AskedPartnerService } from './asked-partner.service.js';
import { EvidenceLetterConsumer } from './evidence-letter.consumer.js';
import { EvidenceLetterService } from './evidence-letter.service.js';
import { EvidenceLinkController } from './evidence-link.controller.js';
import { EvidenceRequestController } from './evidence-request.controller.js';
import { EvidenceRequestList } from './evidence-request-list.service.js';
import { EvidenceRequestService } from './evidence-request.service.js';
import { LinkedAnswerService } from './linked-answer.service.js';
import { SignedLinks } from './signed-links.service.js';

@Module({})
export class EvidenceRequestModule {
  /** `files`: the module of evidence files, which is configured once. */
  static with(files: DynamicModule): DynamicModule {
    return {
      module: EvidenceRequestModule,
      imports: [CaseActModule, RegistrationModule, SupportModule, files],
      controllers: [EvidenceRequestController, EvidenceLinkController, EvidenceLetterConsumer],
      providers: [
        AskedPartnerService,
        EvidenceRequestService,
        EvidenceRequestList,
        EvidenceLetterService,
        LinkedAnswerService,
        SignedLinks,
      ],
    };
  }
}
