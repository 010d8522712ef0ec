import { Body, Controller, Get, Param, Patch, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import {
  ChangedPartnerDto,
  PartnerListDto,
  PartnerViewDto,
  ServiceListDto,
  ServiceViewDto,
  WantedPartnerListDto,
} from './partner-view.dto.js';
import { ConflictDeclarationDto, PartnerChangeDto, PartnerDto, PartnerPageDto, ServiceChangeDto, ServiceDto } from './partner.dto.js';
import { PartnerService } from './partner.service.js';
import { OfferedServicesService } from './offered-services.service.js';

@ApiTags('partners')
@Controller('api/partners')
export class PartnerController {
  constructor(
    private readonly partners: PartnerService,
    private readonly offered: OfferedServicesService,
  ) {}

  /** The directory; a partner sees itself. */
  @Get()
  @ApiOkResponse({ type: PartnerListDto })
  @Allows('partner.read')
  @ApiProblems('bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() page: PartnerPageDto): Promise<object> {
    return this.partners.list(caller, page);
  }

  /** Takes a partner into the directory; it is offered nothing before it is vetted. */
  @Post()
  @ApiCreatedResponse({ type: PartnerViewDto })
  @Allows('partner.write')
  @Idempotent()
  @ApiProblems('forbidden', 'organisation-taken', 'vetting-incomplete')
  create(@CurrentCaller() caller: Caller, @Body() dto: PartnerDto): Promise<object> {
    return this.partners.create(caller, dto);
  }

  /** Destinations where nobody suitable is there for planned returns, the most urgent first: whom to invite. */
  @Get('wanted')
  @ApiOkResponse({ type: WantedPartnerListDto })
  @Allows('partner.read')
  @ApiProblems('forbidden')
  wanted(@CurrentCaller() caller: Caller): Promise<object> {
    return this.partners.wanted(caller);
  }

  @Get(':id')
  @ApiOkResponse({ type: PartnerViewDto })
  @Allows('partner.read')
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<object> {
    return this.partners.read(caller, id);
  }

  /** Vets, suspends, corrects. `If-Match` names the version that was read. */
  @Patch(':id')
  @ApiOkResponse({ type: ChangedPartnerDto })
  @Allows('partner.write')
  @Idempotent()
  @ApiProblems('not-found', 'forbidden', 'revision-changed', 'vetting-incomplete')
  change(
    @CurrentCaller() caller: Caller,
    @Param('id', UuidPipe) id: string,
    @IfMatch() version: number,
    @Body() dto: PartnerChangeDto,
  ): Promise<object> {
    return this.partners.change(caller, id, version, dto);
  }

  /** The partner's yearly declaration of conflicts of interest; what it adds excludes it at once. */
  @Post(':id/conflict-declaration')
  @ApiCreatedResponse({ type: PartnerViewDto })
  @Allows('partner.write')
  @Idempotent()
  @ApiProblems('not-found', 'revision-changed')
  declareConflicts(
    @CurrentCaller() caller: Caller,
    @Param('id', UuidPipe) id: string,
    @Body() dto: ConflictDeclarationDto,
  ): Promise<object> {
    return this.partners.declareConflicts(caller, id, dto);
  }

  @Get(':id/services')
  @ApiOkResponse({ type: ServiceListDto })
  @Allows('partner.read')
  @ApiProblems('not-found')
  services(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<object> {
    return this.offered.services(caller, id);
  }

  /** Offers a further service; the operator for any partner, a coordinator for its own. */
  @Post(':id/services')
  @ApiCreatedResponse({ type: ServiceViewDto })
  @Allows('partner.write')
  @Idempotent()
  @ApiProblems('not-found', 'service-exists')
  addService(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: ServiceDto): Promise<object> {
    return this.offered.addService(caller, id, dto);
  }

  /** Changes places, genders or whether it is offered. Fewer places than are held are refused. */
  @Patch(':id/services/:serviceId')
  @ApiOkResponse({ type: ServiceViewDto })
  @Allows('partner.write')
  @Idempotent()
  @ApiProblems('not-found', 'revision-changed', 'capacity-below-held')
  changeService(
    @CurrentCaller() caller: Caller,
    @Param('id', UuidPipe) id: string,
    @Param('serviceId', UuidPipe) serviceId: string,
    @IfMatch() version: number,
    @Body() dto: ServiceChangeDto,
  ): Promise<object> {
    return this.offered.changeService(caller, id, serviceId, version, dto);
  }
}
