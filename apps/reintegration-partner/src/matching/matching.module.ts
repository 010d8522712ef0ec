import { Module } from '@nestjs/common';
import { PartnerDirectory } from './partner-directory.service.js';

/** The cached partner directory. The matching rules in this folder are pure functions. */
@Module({
  providers: [PartnerDirectory],
  exports: [PartnerDirectory],
})
export class MatchingModule {}
