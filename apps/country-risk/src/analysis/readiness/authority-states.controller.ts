import { Controller, Get } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows } from '@safeguard/identity';
import { AuthorityStates } from '../../review/authority-states.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { AuthorityStatesView } from './authority-states.dto.js';

@Controller('api/readiness/authority-states')
export class AuthorityStatesController {
  constructor(
    private readonly states: AuthorityStates,
    private readonly rulebooks: RulebookService,
  ) {}

  /** The authorities whose State is set. */
  @Get()
  @Allows('authority-states.read')
  @ApiOkResponse({ type: AuthorityStatesView })
  async read(): Promise<AuthorityStatesView> {
    const { ofStates } = await this.rulebooks.read(undefined);
    return { items: this.states.all().map(({ authority, state }) => ({ authority, state, hasOverlay: ofStates.has(state) })) };
  }
}
