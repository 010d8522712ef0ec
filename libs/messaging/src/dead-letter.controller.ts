import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import type { Type } from '@nestjs/common';
import { ApiNoContentResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import type { ServiceName } from '@safeguard/contracts';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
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

/** The operator's calls of one service, under /api/dead-letters/<service>. Repeating one changes nothing: a settled letter answers 409. */
export function deadLetterController(service: ServiceName): Type {
  @ApiTags('dead letters')
  @Controller(`api/dead-letters/${service}`)
  class DeadLetterController {
    constructor(private readonly deadLetters: DeadLetterService) {}

    /** Open dead letters, oldest first. */
    @Get()
    @Allows('dead-letters.read')
    @ApiOkResponse({ type: DeadLetterPage })
    @ApiProblems('bad-cursor')
    list(@CurrentCaller() caller: Caller, @Query() query: DeadLetterListDto): Promise<DeadLetterPage> {
      return this.deadLetters.list(caller, query);
    }

    /** One of them, its payload without values. Looking is on record. */
    @Get(':deadLetterId')
    @Allows('dead-letters.read')
    @ApiOkResponse({ type: DeadLetterDetail })
    @ApiProblems('not-found')
    show(@CurrentCaller() caller: Caller, @Param('deadLetterId', UuidPipe) id: string): Promise<DeadLetterDetail> {
      return this.deadLetters.show(caller, id);
    }

    /** Sends all that match to the queue they died in. */
    @Post('replays')
    @HttpCode(200)
    @Allows('dead-letters.replay')
    @ApiOkResponse({ type: ReplayedCount })
    async replayAll(@CurrentCaller() caller: Caller, @Body() dto: ReplayAllDto): Promise<ReplayedCount> {
      return { replayed: await this.deadLetters.replayMatching(caller, dto, dto.why) };
    }

    @Post(':deadLetterId/replay')
    @HttpCode(204)
    @Allows('dead-letters.replay')
    @ApiNoContentResponse()
    @ApiProblems('not-found', 'dead-letter-settled')
    async replay(@CurrentCaller() caller: Caller, @Param('deadLetterId', UuidPipe) id: string, @Body() dto: ReplayDto): Promise<void> {
      await this.deadLetters.replay(caller, id, dto.why);
    }

    /** Gives up one that cannot be read, or has died again after a replay. */
    @Post(':deadLetterId/discard')
    @HttpCode(204)
    @Allows('dead-letters.discard')
    @ApiNoContentResponse()
    @ApiProblems('not-found', 'dead-letter-settled', 'dead-letter-needed')
    async discard(@CurrentCaller() caller: Caller, @Param('deadLetterId', UuidPipe) id: string, @Body() dto: DiscardDto): Promise<void> {
      await this.deadLetters.discard(caller, id, dto.why);
    }
  }
  return DeadLetterController;
}
