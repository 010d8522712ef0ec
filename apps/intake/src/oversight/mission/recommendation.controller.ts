import { Body, Controller, Get, Header, Param, Post, Query, StreamableFile } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { XLSX_TYPE } from '@safeguard/uploads';
import {
  AddressableAuthoritiesView,
  NewRecommendationDto,
  RecommendationAnswerDto,
  RecommendationClosingDto,
  RecommendationIdView,
  RecommendationPage,
  RegisterExportQuery,
  RegisterQuery,
} from './recommendation.dto.js';
import { RecommendationService } from './recommendation.service.js';

@Controller('api/recommendations')
export class RecommendationController {
  constructor(private readonly recommendations: RecommendationService) {}

  /** Lists the issued recommendations that your organisation made or received, newest first. */
  @Get()
  @Header('cache-control', 'no-store')
  @Allows('recommendation.read')
  @ApiOkResponse({ type: RecommendationPage })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: RegisterQuery): Promise<RecommendationPage> {
    return this.recommendations.list(caller, query);
  }

  /** Returns the whole register as a workbook. */
  @Get('export')
  @Header('cache-control', 'no-store')
  @Allows('recommendation.read')
  @ApiProduces(XLSX_TYPE)
  @ApiOkResponse({ description: 'The workbook', schema: { type: 'string', format: 'binary' } })
  @ApiProblems('invalid-fields')
  async export(@CurrentCaller() caller: Caller, @Query() { language = 'en' }: RegisterExportQuery): Promise<StreamableFile> {
    const workbook = await this.recommendations.workbook(caller, language);
    return new StreamableFile(workbook, { type: XLSX_TYPE, disposition: 'attachment; filename="recommendations.xlsx"' });
  }

  /** Lists the authorities to which a recommendation can be addressed. */
  @Get('authorities')
  @Allows('recommendation.make')
  @ApiOkResponse({ type: AddressableAuthoritiesView })
  async authorities(@CurrentCaller() caller: Caller): Promise<AddressableAuthoritiesView> {
    return { items: await this.recommendations.authorities(caller) };
  }

  /** Makes a recommendation, as part of a mission's report or on its own. It blocks no return. */
  @Post()
  @Allows('recommendation.make')
  @Idempotent()
  @ApiCreatedResponse({ type: RecommendationIdView })
  @ApiProblems('not-found', 'report-issued', 'invalid-fields')
  make(@CurrentCaller() caller: Caller, @Body() dto: NewRecommendationDto): Promise<RecommendationIdView> {
    return this.recommendations.make(caller, dto);
  }

  /** Records the authority's response to a recommendation. */
  @Post(':recommendationId/answers')
  @Allows('recommendation.answer')
  @Idempotent()
  @ApiCreatedResponse({ type: RecommendationIdView })
  @ApiProblems('not-found', 'recommendation-closed', 'invalid-fields')
  answer(
    @CurrentCaller() caller: Caller,
    @Param('recommendationId', UuidPipe) recommendationId: string,
    @Body() dto: RecommendationAnswerDto,
  ): Promise<RecommendationIdView> {
    return this.recommendations.answer(caller, recommendationId, dto);
  }

  /** Closes a recommendation. Only the monitoring body that made it may close it. */
  @Post(':recommendationId/closing')
  @Allows('recommendation.close')
  @Idempotent()
  @ApiCreatedResponse({ type: RecommendationIdView })
  @ApiProblems('not-found', 'recommendation-closed', 'invalid-fields')
  close(
    @CurrentCaller() caller: Caller,
    @Param('recommendationId', UuidPipe) recommendationId: string,
    @Body() dto: RecommendationClosingDto,
  ): Promise<RecommendationIdView> {
    return this.recommendations.close(caller, recommendationId, dto);
  }
}
