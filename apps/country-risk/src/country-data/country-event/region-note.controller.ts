import { Body, Controller, Param } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { RegionNoteDto, RegionNoteListView, RegionNoteRetractionDto, RegionNoteView } from './region-note.dto.js';
import { RegionNoteService } from './region-note.service.js';

@Controller('api/countries/:code/region-notes')
export class RegionNoteController {
  constructor(private readonly notes: RegionNoteService) {}

  /** Lists the regional assessments of a country. An analyst needs to read an adverse assessment before superseding it. */
  @Read('', { right: 'country-event.record', answer: RegionNoteListView })
  list(@CurrentCaller() caller: Caller, @Param('code') code: string): Promise<RegionNoteListView> {
    return this.notes.list(caller, code);
  }

  /**
   * Records a regional assessment (EV-06). An adverse assessment blocks every return to that place until a later assessment supersedes it.
   */
  @Action('', { right: 'country-event.record', answer: RegionNoteView, problems: ['revision-changed'] })
  record(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() note: RegionNoteDto): Promise<RegionNoteView> {
    return this.notes.record(caller, code, note);
  }

  /** Confirms a favourable assessment as the second analyst, which puts it into effect. */
  @Action(':noteId/confirmation', {
    right: 'country-event.record',
    status: 200,
    answer: RegionNoteView,
    problems: ['override-stands', 'second-analyst'],
  })
  confirm(@CurrentCaller() caller: Caller, @Param('code') code: string, @UuidParam('noteId') noteId: string): Promise<RegionNoteView> {
    return this.notes.confirm(caller, code, noteId);
  }

  /** Retracts a mistaken assessment, with a reason. An adverse assessment stays in effect until a second analyst also retracts it. */
  @Action(':noteId/retraction', {
    right: 'country-event.record',
    status: 200,
    answer: RegionNoteView,
    problems: ['second-analyst', 'revision-changed'],
  })
  retract(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @UuidParam('noteId') noteId: string,
    @Body() { reason }: RegionNoteRetractionDto,
  ): Promise<RegionNoteView> {
    return this.notes.retract(caller, code, noteId, reason);
  }

  /** Cancels a pending retraction request, whichever analyst made it. A later retraction needs two analysts again. */
  @Action(':noteId/keeping', { right: 'country-event.record', status: 200, answer: RegionNoteView })
  keep(@CurrentCaller() caller: Caller, @Param('code') code: string, @UuidParam('noteId') noteId: string): Promise<RegionNoteView> {
    return this.notes.cancelRetraction(caller, code, noteId);
  }
}
