import { Module } from '@nestjs/common';
import { loadRulebook } from './load-rulebook.js';
import { RulebookController } from './rulebook.controller.js';
import { RulebookService, SHIPPED_RULEBOOK } from './rulebook.service.js';

@Module({
  controllers: [RulebookController],
  // An invalid rulebook stops the service from starting, and the error gives the file, line, rule and reason.
  providers: [{ provide: SHIPPED_RULEBOOK, useFactory: () => loadRulebook() }, RulebookService],
  exports: [RulebookService],
})
export class RulebookModule {}
