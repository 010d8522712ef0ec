import { Body, Controller, Param, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { IfMatch, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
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
import { ServingPartnerListDto } from './serving-partners.dto.js';
import { ServingPartnersService } from './serving-partners.service.js';

@Controller('api/partners')
export class PartnerController {
  constructor(
    private readonly partners: PartnerService,
    private readonly offered: OfferedServicesService,
    private readonly servingPartners: ServingPartnersService,
  ) {}

  /** Lists the partners in the directory. A partner sees only itself. */
  @Read('', { right: 'partner.read', answer: PartnerListDto, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() page: PartnerPageDto): Promise<object> {
    return this.partners.list(caller, page);
  }

  /** Adds a partner, which receives no offers before it is vetted. A senior officer adds it for their own authority, and an operator for all. */
  @Action('', { right: 'partner.write', answer: PartnerViewDto, problems: ['forbidden', 'organisation-taken', 'vetting-incomplete'] })
  create(@CurrentCaller() caller: Caller, @Body() dto: PartnerDto): Promise<object> {
    return this.partners.create(caller, dto);
  }

  /** Lists the destinations where planned returns lack a suitable partner, most urgent first. It shows where to invite partners. */
  @Read('wanted', { right: 'partner.read', answer: WantedPartnerListDto, problems: ['forbidden'] })
  wanted(@CurrentCaller() caller: Caller): Promise<object> {
    return this.partners.wanted(caller);
  }

  /** Names the partners that can receive returns in a country today, with their regions. */
  @Read('serving/:code', { right: 'partner.read-coverage', answer: ServingPartnerListDto })
  serving(@CurrentCaller() caller: Caller, @Param('code') code: string): Promise<ServingPartnerListDto> {
    return this.servingPartners.of(caller, code);
  }

  /** Returns a partner's directory entry. */
  @Read(':id', { right: 'partner.read', answer: PartnerViewDto })
  read(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<object> {
    return this.partners.read(caller, id);
  }

  /** Vets, suspends or corrects a partner. Its coordinator may change only the contact details. `If-Match` names the version that was read. */
  @Action(':id', {
    method: 'patch',
    right: 'partner.write',
    answer: ChangedPartnerDto,
    idempotent: true,
    problems: ['forbidden', 'vetting-incomplete', 'proposal-pending'],
  })
  change(
    @CurrentCaller() caller: Caller,
    @UuidParam('id') id: string,
    @IfMatch() version: number,
    @Body() dto: PartnerChangeDto,
  ): Promise<object> {
    return this.partners.change(caller, id, version, dto);
  }

  /** Records the partner's yearly declaration of conflicts of interest. A new conflict excludes it at once. */
  @Action(':id/conflict-declaration', { right: 'partner.write', answer: PartnerViewDto, problems: ['revision-changed'] })
  declareConflicts(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: ConflictDeclarationDto): Promise<object> {
    return this.partners.declareConflicts(caller, id, dto);
  }

  /** Lists the services that a partner offers. */
  @Read(':id/services', { right: 'partner.read', answer: ServiceListDto })
  services(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<object> {
    return this.offered.services(caller, id);
  }

  /** Adds a service to a partner. Whoever may vet the partner can do this, and so can its coordinator. */
  @Action(':id/services', { right: 'partner.write', answer: ServiceViewDto, problems: ['service-exists'] })
  addService(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: ServiceDto): Promise<object> {
    return this.offered.addService(caller, id, dto);
  }

  /** Changes a service's capacity, genders or availability. A capacity below the reserved places is refused. */
  @Action(':id/services/:serviceId', {
    method: 'patch',
    right: 'partner.write',
    answer: ServiceViewDto,
    idempotent: true,
    problems: ['capacity-below-held'],
  })
  changeService(
    @CurrentCaller() caller: Caller,
    @UuidParam('id') id: string,
    @UuidParam('serviceId') serviceId: string,
    @IfMatch() version: number,
    @Body() dto: ServiceChangeDto,
  ): Promise<object> {
    return this.offered.changeService(caller, id, serviceId, version, dto);
  }
}
