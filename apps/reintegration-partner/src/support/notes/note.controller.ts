import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { CounterOfferDto, NoteAnswerDto, NoteList, NoteView, QuestionDto } from './note.dto.js';
import { NoteService } from './note.service.js';

@Controller('api/support-requests/:id')
export class NoteController {
  constructor(private readonly notes: NoteService) {}

  /** Asks the authority a question from a list, before confirming or declining the request. The authority replies in the same thread. */
  @Post('questions')
  @Allows('support-request.answer')
  @Idempotent()
  @ApiCreatedResponse({ type: NoteView })
  @ApiProblems('not-found', 'already-covered', 'too-many-open', 'host-request', 'request-paused')
  ask(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: QuestionDto): Promise<NoteView> {
    return this.notes.ask(caller, id, dto);
  }

  /** Proposes other dates or fewer people. If accepted, it is confirmed as soon as the authority has revised the case to match. */
  @Post('counter-offers')
  @Allows('support-request.answer')
  @Idempotent()
  @ApiCreatedResponse({ type: NoteView })
  @ApiProblems('not-found', 'already-covered', 'too-many-open', 'host-request', 'request-superseded', 'request-paused')
  propose(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: CounterOfferDto): Promise<NoteView> {
    return this.notes.propose(caller, id, dto);
  }

  /** Lists all partners' questions and counter-offers, and the conditions of their confirmations, for the case's authority. */
  @Get('notes')
  @Allows('support-request.settle')
  @ApiOkResponse({ type: NoteList })
  @ApiProblems('not-found')
  list(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<NoteList> {
    return this.notes.list(caller, id);
  }

  /** Answers a question, or accepts or refuses a counter-offer. */
  @Post('notes/:noteId/answer')
  @HttpCode(200)
  @Allows('support-request.settle')
  @Idempotent()
  @ApiOkResponse({ type: NoteView })
  @ApiProblems('not-found', 'already-answered', 'wrong-answer')
  answer(
    @CurrentCaller() caller: Caller,
    @Param('id', UuidPipe) id: string,
    @Param('noteId', UuidPipe) noteId: string,
    @Body() dto: NoteAnswerDto,
  ): Promise<NoteView> {
    return this.notes.answer(caller, id, noteId, dto);
  }
}
