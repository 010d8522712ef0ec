import { Controller, Query } from '@nestjs/common';
import { decodeId, readPage } from '@safeguard/persistence';
import { JobsOverview, PageQuery, UuidParam } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import { ImportJobListView, ImportJobView } from './import-job.dto.js';
import { ImportJobService } from './import-job.service.js';

/** Lists running and finished file imports. All jobs of country-risk are under /api/jobs/country-risk. */
@Controller('api/jobs/country-risk')
export class ImportJobController {
  constructor(private readonly jobs: ImportJobService) {}

  /** Lists import jobs, newest first. */
  @Read('', { right: 'indicator.import', answer: ImportJobListView, problems: ['bad-cursor'] })
  list(@Query() query: PageQuery): Promise<ImportJobListView> {
    return readPage(query, {
      decode: decodeId,
      rows: (before, limit) => this.jobs.list(before ?? null, limit),
      positionOf: ({ jobId }) => [jobId],
    });
  }

  /** Counts the running jobs and those that ended in the last few days. */
  @Read('overview', { right: 'health.read', answer: JobsOverview })
  async overview(): Promise<JobsOverview> {
    return { items: await this.jobs.overview() };
  }

  /** Returns a job's progress and result. */
  @Read(':jobId', { right: 'indicator.import', answer: ImportJobView })
  read(@UuidParam('jobId') jobId: string): Promise<ImportJobView> {
    return this.jobs.read(jobId);
  }
}
