import { Controller, Get, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { IdentityAccessPage, IdentityAccessQuery } from './identity-access.dto.js';
import { IdentityAccessService } from './identity-access.service.js';

@Controller('api/identity-accesses')
export class IdentityAccessController {
  constructor(private readonly accesses: IdentityAccessService) {}

  /**
   * Lists who accessed a person's identity or documents, and for what purpose, newest first. Emergency accesses and consents are included.
   */
  @Get()
  @Allows('identity-access.read')
  @ApiOkResponse({ type: IdentityAccessPage })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: IdentityAccessQuery): Promise<IdentityAccessPage> {
    return this.accesses.list(caller, query);
  }
}
