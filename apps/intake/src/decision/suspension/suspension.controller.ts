import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { SuspensionAnswer, SuspensionEndDto, SuspensionOrderDto, SuspensionPage, SuspensionQuery } from './suspension.dto.js';
import { SuspensionService } from './suspension.service.js';

@Controller('api/suspensions')
export class SuspensionController {
  constructor(private readonly suspensions: SuspensionService) {}

  /**
   * Suspends every return of an authority, or to a destination, at once. Approvals and departures are blocked while the order is active.
   */
  @Post()
  @Allows('suspension.order')
  @Idempotent()
  @ApiCreatedResponse({ type: SuspensionAnswer })
  @ApiProblems('invalid-fields')
  order(@CurrentCaller() caller: Caller, @Body() dto: SuspensionOrderDto): Promise<SuspensionAnswer> {
    return this.suspensions.order(caller, dto);
  }

  /** Ends the order. Each approval that it suspended must be reconfirmed separately. */
  @Post(':suspensionId/end')
  @HttpCode(200)
  @Allows('suspension.end')
  @Idempotent()
  @ApiOkResponse({ type: SuspensionAnswer })
  @ApiProblems('not-found', 'forbidden', 'suspension-ended', 'invalid-fields')
  end(
    @CurrentCaller() caller: Caller,
    @Param('suspensionId', UuidPipe) suspensionId: string,
    @Body() dto: SuspensionEndDto,
  ): Promise<SuspensionAnswer> {
    return this.suspensions.end(caller, suspensionId, dto);
  }

  /** Lists the suspension orders that apply to the caller's authority, newest first. */
  @Get()
  @Allows('suspension.read')
  @ApiOkResponse({ type: SuspensionPage })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: SuspensionQuery): Promise<SuspensionPage> {
    return this.suspensions.list(caller, query);
  }
}
