import { Body, Controller, Header, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { ChangeDecisionService } from './change-decision.service.js';
import { ChangeListService } from './change-list.service.js';
import {
  ChangeDecisionDto,
  DecidedCasesView,
  JobCaseQuery,
  JobCasesView,
  WaitingCasesView,
  WaitingChangesQuery,
} from './register-sync.dto.js';

/** Shows what imports with `mode=update` change, and takes officers' decisions on those changes. */
@Controller('api')
export class RegisterSyncController {
  constructor(
    private readonly lists: ChangeListService,
    private readonly decisions: ChangeDecisionService,
  ) {}

  /**
   * Lists the cases that an update changes or skips, and the cases missing from its file. A preview also shows the current and proposed
   * value of each change.
   */
  @Read('jobs/intake/:jobId/cases', {
    right: 'return.read-import-changes',
    answer: JobCasesView,
    problems: ['bad-cursor', 'identity-unreadable'],
  })
  @Header('cache-control', 'no-store')
  jobCases(@CurrentCaller() caller: Caller, @UuidParam('jobId') jobId: string, @Query() query: JobCaseQuery): Promise<JobCasesView> {
    return this.lists.ofJob(caller, jobId, query);
  }

  /** Lists the authority's open cases with changes that wait for an officer. */
  @Read('returns/imports/changes', {
    right: 'return.read-import-changes',
    answer: WaitingCasesView,
    problems: ['bad-cursor', 'identity-unreadable'],
  })
  @Header('cache-control', 'no-store')
  waiting(@CurrentCaller() caller: Caller, @Query() query: WaitingChangesQuery): Promise<WaitingCasesView> {
    return this.lists.waiting(caller, query);
  }

  /** Accepts or declines waiting changes of up to 100 cases. The response includes a problem for each case that was left unchanged. */
  @Action('returns/imports/changes/decisions', { right: 'return.decide-import', status: 200, answer: DecidedCasesView })
  decide(@CurrentCaller() caller: Caller, @Body() dto: ChangeDecisionDto): Promise<DecidedCasesView> {
    return this.decisions.decide(caller, dto);
  }
}
