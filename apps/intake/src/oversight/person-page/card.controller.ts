import { Body, Controller, Get, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { CardIdView, CardListView, IssuedCardView, NewCardDto } from './card.dto.js';
import { CardService } from './card.service.js';

/** Manages the cards that give a traveller access to the person's page. */
@Controller('api/returns/:caseRef/cards')
export class CardController {
  constructor(private readonly cards: CardService) {}

  /** Lists the return's cards, without their codes. */
  @Get()
  @Allows('return.read-cards')
  @ApiOkResponse({ type: CardListView })
  @ApiProblems('not-found')
  list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<CardListView> {
    return this.cards.list(caller, caseRef);
  }

  /** Issues a card for one traveller. Earlier cards stay valid. */
  @Post()
  @Allows('return.issue-card')
  @ApiCreatedResponse({ type: IssuedCardView })
  @ApiProblems('not-found', 'not-submitted', 'case-ended', 'no-complaints-body', 'invalid-fields')
  issue(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: NewCardDto): Promise<IssuedCardView> {
    return this.cards.issue(caller, caseRef, dto);
  }

  /** Cancels a card. Officers may not cancel cards. */
  @Post(':cardId/cancellation')
  @Allows('return.cancel-card')
  @Idempotent()
  @ApiCreatedResponse({ type: CardIdView })
  @ApiProblems('not-found', 'not-submitted')
  cancel(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Param('cardId', UuidPipe) cardId: string,
  ): Promise<CardIdView> {
    return this.cards.cancel(caller, caseRef, cardId);
  }
}
