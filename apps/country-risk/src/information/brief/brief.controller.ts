import { Body, Controller, Delete, Get, HttpCode, Param, Post, Put } from '@nestjs/common';
import { ApiCreatedResponse, ApiNoContentResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { BriefEditingService } from './brief-editing.service.js';
import { BriefEntryDto, BriefEntryView, BriefView } from './brief.dto.js';
import { BriefService } from './brief.service.js';

@Controller('api/countries/:code/brief')
export class BriefController {
  constructor(
    private readonly brief: BriefService,
    private readonly editing: BriefEditingService,
  ) {}

  /** Lists the analysts' entries on a country, each with its sources. */
  @Get()
  @Allows('country.read')
  @ApiOkResponse({ type: BriefView })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('code') code: string): Promise<BriefView> {
    return this.brief.read(caller, code);
  }

  /** Adds an entry. It changes no risk level. */
  @Post()
  @Allows('country-information.write')
  @Idempotent()
  @ApiCreatedResponse({ type: BriefEntryView })
  @ApiProblems('not-found', 'invalid-fields')
  add(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() entry: BriefEntryDto): Promise<BriefEntryView> {
    return this.editing.add(caller, code, entry);
  }

  /** Replaces an entry's content. Assessments keep the words that they cited. */
  @Put(':entryId')
  @Allows('country-information.write')
  @Idempotent()
  @ApiOkResponse({ type: BriefEntryView })
  @ApiProblems('not-found', 'invalid-fields', 'revision-changed')
  edit(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @Param('entryId', UuidPipe) entryId: string,
    @IfMatch() revision: number,
    @Body() entry: BriefEntryDto,
  ): Promise<BriefEntryView> {
    return this.editing.edit(caller, { code, entryId, revision }, entry);
  }

  /** Records that the analyst has checked an entry against its source. A starter entry can then be cited. */
  @Post(':entryId/check')
  @HttpCode(200)
  @Allows('country-information.write')
  @Idempotent()
  @ApiOkResponse({ type: BriefEntryView })
  @ApiProblems('not-found', 'revision-changed')
  check(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @Param('entryId', UuidPipe) entryId: string,
    @IfMatch() revision: number,
  ): Promise<BriefEntryView> {
    return this.editing.check(caller, { code, entryId, revision });
  }

  /** Removes an entry. No upgrade brings a removed starter entry back. */
  @Delete(':entryId')
  @HttpCode(204)
  @Allows('country-information.write')
  @Idempotent()
  @ApiNoContentResponse()
  @ApiProblems('not-found', 'revision-changed')
  remove(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @Param('entryId', UuidPipe) entryId: string,
    @IfMatch() revision: number,
  ): Promise<void> {
    return this.editing.remove(caller, { code, entryId, revision });
  }
}
