import { Module } from '@nestjs/common';
import { BriefModule } from '../brief/brief.module.js';
import { ReportModule } from '../report/report.module.js';
import { CitationResponder } from './citation.responder.js';
import { CitationService } from './citation.service.js';

@Module({ imports: [ReportModule, BriefModule], controllers: [CitationResponder], providers: [CitationService] })
export class CitationModule {}
