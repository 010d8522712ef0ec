import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { changesBetween, recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, newId, Problem } from '@safeguard/platform';
import { serviceView } from './partner-view.js';
import type { ServiceShown } from './partner-view.js';
import type { ServiceChangeDto, ServiceDto } from './partner.dto.js';
import { applyUsualCapacity, insertServices, listServices, updateService } from './partner.queries.js';
import type { ServiceRow } from './partner.queries.js';
import { revisionChanged, requirePartner, requireEditablePartner } from './partner-access.service.js';

/** Manages a partner's services, for its coordinator or an operator. */
@Injectable()
export class OfferedServicesService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  services(caller: Caller, partnerId: string): Promise<{ items: readonly ServiceShown<ServiceRow>[] }> {
    return this.transactions.run(caller, async (tx) => {
      await requirePartner(tx, partnerId);
      return { items: (await listServices(tx, partnerId)).map(serviceView) };
    });
  }

  addService(caller: Caller, partnerId: string, dto: ServiceDto): Promise<ServiceShown<ServiceRow>> {
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const partner = await requireEditablePartner(tx, caller, partnerId);
      const [only, ...others] = partner.places;
      const placeId = dto.placeId ?? (others.length === 0 ? only?.placeId : undefined);
      if (placeId === undefined || !partner.places.some((place) => place.placeId === placeId)) {
        throw invalidField('#/placeId', 'place', 'must name a site of this partner');
      }
      const { code, places } = dto;
      const genders = dto.genders ?? [];
      const mixed = dto.mixed ?? false;
      const excludes = dto.excludes ?? [];
      const active = dto.active ?? true;
      const serviceId = newId();
      await insertServices(tx, partnerId, [{ serviceId, placeId, code, places, genders, mixed, excludes, active }], at);
      await recordAudit(tx, { action: 'partner.add-service', caller, subject: partnerId, detail: { serviceId, code, places } }, at);
      return service(tx, partnerId, serviceId);
    });
  }

  changeService(
    caller: Caller,
    partnerId: string,
    serviceId: string,
    version: number,
    dto: ServiceChangeDto,
  ): Promise<ServiceShown<ServiceRow>> {
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      await requireEditablePartner(tx, caller, partnerId);
      const before = await service(tx, partnerId, serviceId);
      if ((await updateService(tx, serviceId, version, dto, at)) === null) throw revisionChanged(before.version);
      if (dto.places !== undefined) await applyUsualCapacity(tx, [serviceId], dto.places < before.places ? [serviceId] : [], dayOf(at));
      const after = await service(tx, partnerId, serviceId);
      const detail = { serviceId, changes: changesBetween(before, after) };
      await recordAudit(tx, { action: 'partner.change-service', caller, subject: partnerId, detail }, at);
      return after;
    });
  }
}

async function service(tx: Tx, partnerId: string, serviceId: string): Promise<ServiceShown<ServiceRow>> {
  const found = (await listServices(tx, partnerId)).find((each) => each.serviceId === serviceId.toLowerCase());
  if (found === undefined) throw new Problem('not-found', 404, 'This partner has no such service.');
  return serviceView(found);
}
