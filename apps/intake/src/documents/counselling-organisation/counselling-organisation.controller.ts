import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { CounsellingOrganisationDto, CounsellingOrganisationsView, CounsellingOrganisationView } from './counselling-organisation.dto.js';
import { CounsellingOrganisations } from './counselling-organisation.service.js';

@Controller('api/counselling-organisations')
export class CounsellingOrganisationController {
  constructor(private readonly organisations: CounsellingOrganisations) {}

  /** Lists the counselling organisations that the caller's authority may ask for an interview by link. */
  @Read('', { right: 'counselling-organisation.read', answer: CounsellingOrganisationsView })
  async list(@CurrentCaller() caller: Caller): Promise<CounsellingOrganisationsView> {
    return { items: await this.organisations.list(caller) };
  }

  /** Registers an independent counselling organisation. An authority has at most 50. */
  @Action('', { right: 'counselling-organisation.write', answer: CounsellingOrganisationView })
  add(@CurrentCaller() caller: Caller, @Body() dto: CounsellingOrganisationDto): Promise<CounsellingOrganisationView> {
    return this.organisations.add(caller, dto);
  }

  /** Removes a counselling organisation from the list. Its open links stop working. */
  @Action(':organisationId', { method: 'delete', right: 'counselling-organisation.write', status: 204 })
  remove(@CurrentCaller() caller: Caller, @UuidParam('organisationId') organisationId: string): Promise<void> {
    return this.organisations.remove(caller, organisationId);
  }
}
