import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { CounterOfferDto, NoteAnswerDto, NoteList, NoteView, QuestionDto } from './note.dto.js';
import { NoteService } from './note.service.js';

@Controller('api/support-requests/:id')
export class NoteController {
  constructor(private readonly notes: NoteService) {}

  /** Asks the authority a question from a list, before confirming or declining the request. The authority replies in the same thread. */
  @Action('questions', {
    right: 'support-request.answer',
    answer: NoteView,
    problems: ['already-covered', 'too-many-open', 'host-request', 'request-paused'],
  })
  ask(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: QuestionDto): Promise<NoteView> {
    return this.notes.ask(caller, id, dto);
  }

  /** Proposes other dates or fewer people. If accepted, it is confirmed as soon as the authority has revised the case to match. */
  @Action('counter-offers', {
    right: 'support-request.answer',
    answer: NoteView,
    problems: ['already-covered', 'too-many-open', 'host-request', 'request-superseded', 'request-paused'],
  })
  propose(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: CounterOfferDto): Promise<NoteView> {
    return this.notes.propose(caller, id, dto);
  }

  /** Lists all partners' questions and counter-offers, and the conditions of their confirmations, for the case's authority. */
  @Read('notes', { right: 'support-request.settle', answer: NoteList })
  list(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<NoteList> {
    return this.notes.list(caller, id);
  }

  /** Answers a question, or accepts or refuses a counter-offer. */
  @Action('notes/:noteId/answer', {
    right: 'support-request.settle',
    status: 200,
    answer: NoteView,
    problems: ['already-answered', 'wrong-answer'],
  })
  answer(
    @CurrentCaller() caller: Caller,
    @UuidParam('id') id: string,
    @UuidParam('noteId') noteId: string,
    @Body() dto: NoteAnswerDto,
  ): Promise<NoteView> {
    return this.notes.answer(caller, id, noteId, dto);
  }
}
