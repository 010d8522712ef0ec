import { Controller, Get, Param, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows } from '@safeguard/identity';
import { ApiProblems, JobsOverview, PageQuery, UuidPipe } from '@safeguard/platform';
import { ImportJobListView, ImportJobView } from './import-job.dto.js';
import { ImportJobService } from './import-job.service.js';
import { beforeOf, pageOf } from '../page.dto.js';

/** Lists running and finished file imports. All jobs of country-risk are under /api/jobs/country-risk. */
@Controller('api/jobs/country-risk')
export class ImportJobController {
  constructor(private readonly jobs: ImportJobService) {}

  /** Lists import jobs, newest first. */
  @Get()
  @Allows('indicator.import')
  @ApiOkResponse({ type: ImportJobListView })
  @ApiProblems('bad-cursor')
  async list(@Query() query: PageQuery): Promise<ImportJobListView> {
    const limit = query.limit ?? 50;
    return pageOf(await this.jobs.list(beforeOf(query), limit + 1), limit, ({ jobId }) => jobId);
  }

  /** Counts the running jobs and those that ended in the last few days. */
  @Get('overview')
  @Allows('health.read')
  @ApiOkResponse({ type: JobsOverview })
  async overview(): Promise<JobsOverview> {
    return { items: await this.jobs.overview() };
  }

  /** Returns a job's progress and result. */
  @Get(':jobId')
  @Allows('indicator.import')
  @ApiOkResponse({ type: ImportJobView })
  @ApiProblems('not-found')
  read(@Param('jobId', UuidPipe) jobId: string): Promise<ImportJobView> {
    return this.jobs.read(jobId);
  }
}
