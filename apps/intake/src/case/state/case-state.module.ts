import { Module } from '@nestjs/common';
import { AnswerService } from '../projections/answer.service.js';
import { CaseStateService } from './case-state.service.js';

/** For every capability that records an act or an answer. */
@Module({ providers: [CaseStateService, AnswerService], exports: [CaseStateService, AnswerService] })
export class CaseStateModule {}
