import { Module } from '@nestjs/common';
import { ReportReader } from '../reading/report-reader.service.js';
import { EditionService } from './edition.service.js';
import { PassageService } from './passage.service.js';
import { ReportUploadService } from './report-upload.service.js';
import { CountryReportController } from './report.controller.js';
import { ReportService } from './report.service.js';

@Module({
  controllers: [CountryReportController],
  providers: [ReportReader, EditionService, PassageService, ReportService, ReportUploadService],
  exports: [ReportReader, EditionService, PassageService, ReportService],
})
export class ReportModule {}
