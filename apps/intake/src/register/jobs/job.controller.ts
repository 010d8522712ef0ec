import { Controller, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { badCursor, decodeCursor, decodeId, readPage } from '@safeguard/persistence';
import { JobsOverview, PageQuery, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { JobDto, JobPageDto, RefusalPageDto } from './job.dto.js';
import { JobStore } from './job-store.service.js';
import { jobView } from './job-view.js';

/** Long-running jobs of the caller's organisation. */
@Controller('api/jobs/intake')
export class JobController {
  constructor(private readonly jobs: JobStore) {}

  /** Lists import jobs, newest first. */
  @Read('', { right: 'return.import', problems: ['bad-cursor'] })
  @ApiOkResponse({ type: JobPageDto, description: 'Newest first' })
  async list(@CurrentCaller() caller: Caller, @Query() query: PageQuery): Promise<JobPageDto> {
    const { items, next } = await readPage(query, {
      decode: decodeId,
      rows: (before, limit) => this.jobs.list(caller, before, limit),
      positionOf: ({ jobId }) => [jobId],
    });
    return { items: items.map(jobView), next };
  }

  /** Counts running and recently ended jobs across all organisations. */
  @Read('overview', { right: 'health.read', answer: JobsOverview })
  async overview(): Promise<JobsOverview> {
    return { items: await this.jobs.overview() };
  }

  /** Returns an import job's progress and result. */
  @Read(':jobId', { right: 'return.import', answer: JobDto })
  async get(@CurrentCaller() caller: Caller, @UuidParam('jobId') jobId: string): Promise<JobDto> {
    return jobView(await this.jobs.get(caller, jobId));
  }

  /** Lists every rejected cell with its row, column and rule. */
  @Read(':jobId/refusals', { right: 'return.import', problems: ['bad-cursor'] })
  @ApiOkResponse({ type: RefusalPageDto, description: 'Rejected rows, in row order' })
  async refusals(@CurrentCaller() caller: Caller, @UuidParam('jobId') jobId: string, @Query() query: PageQuery): Promise<RefusalPageDto> {
    const { items, next } = await readPage(query, {
      decode: decodeCell,
      rows: (after, limit) => this.jobs.refusals(caller, jobId, after ?? [0, -1], limit),
      positionOf: ({ row, ordinal }) => [row, ordinal],
    });
    return {
      items: items.map(({ row, fileNumber, column, rule, detail }) => ({
        row,
        ...(fileNumber !== null && { fileNumber }),
        column,
        rule,
        detail,
      })),
      next,
    };
  }

  /** Cancels a job. Registered returns are kept, and waiting rows are deleted. */
  @Action(':jobId/cancellation', { right: 'return.import', status: 200, answer: JobDto, problems: ['job-ended'] })
  async cancel(@CurrentCaller() caller: Caller, @UuidParam('jobId') jobId: string): Promise<JobDto> {
    return jobView(await this.jobs.cancel(caller, jobId));
  }
}

const isInt = (value: unknown): value is number => Number.isInteger(value) && Math.abs(value as number) < 2_147_483_647;

function decodeCell(cursor: string): [row: number, ordinal: number] {
  const [row, ordinal] = decodeCursor(cursor, 2);
  if (!isInt(row) || !isInt(ordinal)) throw badCursor();
  return [row, ordinal];
}
