import { Body, Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { FiguresView } from './figures.dto.js';
import { FiguresService } from './figures.service.js';
import { AssigneesView, CountsQuery, CountsView, SavedFilterDto, SavedFiltersView, SavedFilterView } from './worklist.dto.js';
import { WorklistService } from './worklist.service.js';

@Controller('api/returns')
export class WorklistController {
  constructor(
    private readonly worklists: WorklistService,
    private readonly caseload: FiguresService,
  ) {}

  /** Lists the caller's saved filters by name. */
  @Read('saved-filters', { right: 'return.read', answer: SavedFiltersView })
  filters(@CurrentCaller() caller: Caller): Promise<SavedFiltersView> {
    return this.worklists.filters(caller);
  }

  /** Saves a worklist filter under a name. */
  @Action('saved-filters', { right: 'return.read', answer: SavedFilterView })
  keep(@CurrentCaller() caller: Caller, @Body() dto: SavedFilterDto): Promise<SavedFilterView> {
    return this.worklists.save(caller, dto);
  }

  /** Deletes one of the caller's saved filters. */
  @Action('saved-filters/:savedFilterId', { method: 'delete', right: 'return.read', status: 204, idempotent: true })
  drop(@CurrentCaller() caller: Caller, @UuidParam('savedFilterId') savedFilterId: string): Promise<void> {
    return this.worklists.delete(caller, savedFilterId);
  }

  /**
   * Counts the authority's returns in each state, and those awaiting a second signature, up to 1,000 each. With a filter, only the first
   * 2,000 of each state are examined.
   */
  @Read('counts', { right: 'return.assign', answer: CountsView })
  counts(@CurrentCaller() caller: Caller, @Query() query: CountsQuery): Promise<CountsView> {
    return this.worklists.counts(caller, query);
  }

  /**
   * Counts the open returns that the caller may list, by stage, waiting time and open safeguard. Do not publish these figures: small
   * numbers are not suppressed.
   */
  @Read('figures', { right: 'return.read', answer: FiguresView })
  figures(@CurrentCaller() caller: Caller): Promise<FiguresView> {
    return this.caseload.figures(caller);
  }

  /** Lists the officers of the caller's authority to whom a case can be assigned. */
  @Read('assignees', { right: 'return.assign', answer: AssigneesView })
  assignees(@CurrentCaller() caller: Caller): Promise<AssigneesView> {
    return this.worklists.assignees(caller);
  }
}
