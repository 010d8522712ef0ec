import { Controller, Get, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { LessonsDto, LessonsQuery } from './lessons.dto.js';
import { LessonsService } from './lessons.service.js';

@ApiTags('statistics')
@Controller('api/statistics/intake/lessons')
export class LessonsController {
  constructor(private readonly lessons: LessonsService) {}

  /** How returns of a year ended, for research and lessons: only those whose person agreed to it (CN-07). */
  @Get()
  @Allows('statistics.read')
  @ApiOkResponse({ type: LessonsDto })
  @ApiProblems('invalid-fields')
  read(@CurrentCaller() caller: Caller, @Query() { year }: LessonsQuery): Promise<LessonsDto> {
    return this.lessons.of(caller, year);
  }
}
