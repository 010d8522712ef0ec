import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { RegionNoteDto, RegionNoteListView, RegionNoteRetractionDto, RegionNoteView } from './region-note.dto.js';
import { RegionNoteService } from './region-note.service.js';

@ApiTags('country events')
@Controller('api/countries/:code/region-notes')
export class RegionNoteController {
  constructor(private readonly notes: RegionNoteService) {}

  /** What analysts have written on the country and its regions, for analysts: whoever answers a warning has to know what it says. */
  @Get()
  @Allows('country-event.record')
  @ApiOkResponse({ type: RegionNoteListView })
  @ApiProblems('not-found')
  list(@CurrentCaller() caller: Caller, @Param('code') code: string): Promise<RegionNoteListView> {
    return this.notes.list(caller, code);
  }

  /** Records an analyst's region note (EV-06). One against the place holds back every return to it until a later one answers it. */
  @Post()
  @Allows('country-event.record')
  @Idempotent()
  @ApiCreatedResponse({ type: RegionNoteView })
  @ApiProblems('not-found', 'invalid-fields', 'revision-changed')
  record(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() note: RegionNoteDto): Promise<RegionNoteView> {
    return this.notes.record(caller, code, note);
  }

  /** A second analyst agrees to a favourable note: from then on it counts. */
  @Post(':noteId/confirmation')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: RegionNoteView })
  @ApiProblems('not-found', 'override-stands', 'second-analyst')
  confirm(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @Param('noteId', UuidPipe) noteId: string,
  ): Promise<RegionNoteView> {
    return this.notes.confirm(caller, code, noteId);
  }

  /** Takes back a note that was a mistake, with the reason. One against a place counts until a second analyst has taken it back too. */
  @Post(':noteId/retraction')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: RegionNoteView })
  @ApiProblems('not-found', 'invalid-fields', 'second-analyst', 'revision-changed')
  retract(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @Param('noteId', UuidPipe) noteId: string,
    @Body() { reason }: RegionNoteRetractionDto,
  ): Promise<RegionNoteView> {
    return this.notes.retract(caller, code, noteId, reason);
  }

  /** Drops the request to take it back, one's own or another's: that takes two analysts anew. */
  @Post(':noteId/keeping')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: RegionNoteView })
  @ApiProblems('not-found')
  keep(@CurrentCaller() caller: Caller, @Param('code') code: string, @Param('noteId', UuidPipe) noteId: string): Promise<RegionNoteView> {
    return this.notes.keep(caller, code, noteId);
  }
}
