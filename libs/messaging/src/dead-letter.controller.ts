import { Body, Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import type { Type } from '@nestjs/common';
import { ApiNoContentResponse, ApiOkResponse } from '@nestjs/swagger';
import type { ServiceName } from '@safeguard/contracts';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidParam } from '@safeguard/platform';
import {
  DeadLetterDetail,
  DeadLetterListDto,
  DeadLetterPage,
  DiscardDto,
  ReplayAllDto,
  ReplayDto,
  ReplayedCount,
} from './dead-letter.dto.js';
import { DeadLetterService } from './dead-letter.service.js';

/**
 * Creates one service's operator API at /api/dead-letters/<service>. Repeating a call changes nothing, because a call on a settled dead
 * letter returns 409.
 */
export function deadLetterController(service: ServiceName): Type {
  @Controller(`api/dead-letters/${service}`)
  class DeadLetterController {
    constructor(private readonly deadLetters: DeadLetterService) {}

    /** Lists the open dead letters (messages that the service could not process), oldest first. */
    @Get()
    @Allows('dead-letters.read')
    @ApiOkResponse({ type: DeadLetterPage })
    @ApiProblems('bad-cursor')
    list(@CurrentCaller() caller: Caller, @Query() query: DeadLetterListDto): Promise<DeadLetterPage> {
      return this.deadLetters.list(caller, query);
    }

    /** Returns a dead letter, with its payload's values hidden. The access is logged. */
    @Get(':deadLetterId')
    @Allows('dead-letters.read')
    @ApiOkResponse({ type: DeadLetterDetail })
    @ApiProblems('not-found')
    show(@CurrentCaller() caller: Caller, @UuidParam('deadLetterId') id: string): Promise<DeadLetterDetail> {
      return this.deadLetters.show(caller, id);
    }

    /** Replays all matching dead letters to their original queue. */
    @Post('replays')
    @HttpCode(200)
    @Allows('dead-letters.replay')
    @ApiOkResponse({ type: ReplayedCount })
    async replayAll(@CurrentCaller() caller: Caller, @Body() dto: ReplayAllDto): Promise<ReplayedCount> {
      return { replayed: await this.deadLetters.replayMatching(caller, dto, dto.why) };
    }

    /** Replays one dead letter to its original queue. */
    @Post(':deadLetterId/replay')
    @HttpCode(204)
    @Allows('dead-letters.replay')
    @ApiNoContentResponse()
    @ApiProblems('not-found', 'dead-letter-settled')
    async replay(@CurrentCaller() caller: Caller, @UuidParam('deadLetterId') id: string, @Body() dto: ReplayDto): Promise<void> {
      await this.deadLetters.replay(caller, id, dto.why);
    }

    /** Discards a dead letter that is unreadable or has failed again after a replay. */
    @Post(':deadLetterId/discard')
    @HttpCode(204)
    @Allows('dead-letters.discard')
    @ApiNoContentResponse()
    @ApiProblems('not-found', 'dead-letter-settled', 'dead-letter-needed')
    async discard(@CurrentCaller() caller: Caller, @UuidParam('deadLetterId') id: string, @Body() dto: DiscardDto): Promise<void> {
      await this.deadLetters.discard(caller, id, dto.why);
    }
  }
  return DeadLetterController;
}
