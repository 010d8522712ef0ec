import { Controller, Get, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { IdentityAccessPage, IdentityAccessQuery } from './identity-access.dto.js';
import { IdentityAccessService } from './identity-access.service.js';

@ApiTags('data protection')
@Controller('api/identity-accesses')
export class IdentityAccessController {
  constructor(private readonly accesses: IdentityAccessService) {}

  /** Who read who a person is, or their papers, and for what purpose; emergencies and consents among them. Newest first. */
  @Get()
  @Allows('identity-access.read')
  @ApiOkResponse({ type: IdentityAccessPage })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: IdentityAccessQuery): Promise<IdentityAccessPage> {
    return this.accesses.list(caller, query);
  }
}
