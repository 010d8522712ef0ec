import { Body, Controller, Get, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { AddedCaseNoteView, CaseNotesView, NewCaseNoteDto } from './case-note.dto.js';
import { CaseNoteService } from './case-note.service.js';

@Controller('api/returns/:caseRef/notes')
export class CaseNoteController {
  constructor(private readonly notes: CaseNoteService) {}

  /** Lists your organisation's notes on a case, and the handover notes of authorities that transferred it. */
  @Get()
  @Allows('return.read-notes')
  @ApiOkResponse({ type: CaseNotesView })
  @ApiProblems('not-found', 'identity-unreadable')
  list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<CaseNotesView> {
    return this.notes.list(caller, caseRef);
  }

  /** Adds a note that only your organisation reads, unless it is a handover note and the case is transferred. It alerts nobody and satisfies no safeguard: report danger separately. */
  @Post()
  @Allows('return.note')
  @Idempotent()
  @ApiCreatedResponse({ type: AddedCaseNoteView })
  @ApiProblems('not-found', 'not-submitted', 'case-ended', 'invalid-fields')
  add(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: NewCaseNoteDto,
  ): Promise<AddedCaseNoteView> {
    return this.notes.add(caller, caseRef, dto);
  }
}
