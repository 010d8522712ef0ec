import { readFileSync } from 'node:fs';
import { Injectable, Logger } from '@nestjs/common';
import type { OnApplicationBootstrap } from '@nestjs/common';
import { addDays, dayOf, SERVICE_CODES } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { parse } from 'yaml';
import { dataFile } from '../../catalogue/catalogue.loader.js';
import { ReintegrationPartnerConfig } from '../../reintegration-partner.config.js';
import { insertPartner, insertPlaces, insertServices, listPartners, updatePartner } from './partner.queries.js';
import type { PartnerFields, PartnerRow } from './partner.queries.js';

interface DemonstrationPlace {
  readonly country: string;
  readonly label: string;
  readonly regions?: readonly string[];
  readonly premises: readonly string[];
  readonly except?: readonly ServiceCode[];
}

interface DemonstrationPartner extends PartnerFields {
  readonly organisation: string;
  readonly placesEach: number;
  readonly places: readonly DemonstrationPlace[];
}

/** How long invented registrations hold, so that a demonstration does not go stale on the shelf. */
const VALID_DAYS = 3_650;
const DECLARED_ANEW_DAYS = 30;

/** Loads the invented partners of `embedded/demonstration-partners.yaml`, once, and only when told to. */
@Injectable()
export class DemonstrationService implements OnApplicationBootstrap {
  private readonly logger = new Logger(DemonstrationService.name);

  constructor(
    private readonly config: ReintegrationPartnerConfig,
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    if (!this.config.REINTEGRATION_PARTNER_DEMONSTRATION) return;
    const { partners } = parse(readFileSync(dataFile('embedded/demonstration-partners.yaml'), 'utf8')) as {
      partners: DemonstrationPartner[];
    };
    for (const partner of partners) await this.load(partner);
    this.logger.log({ partners: partners.length }, 'demonstration partners are there');
  }

  private async load({ organisation, placesEach, places, ...fields }: DemonstrationPartner): Promise<void> {
    await this.transactions.run(SYSTEM, async (tx) => {
      const [known] = await listPartners(tx, { country: null, status: null, declaredBefore: null, organisation }, null, 1);
      const at = this.clock.now();
      if (known !== undefined) return declareAnew(tx, known, at);
      const today = dayOf(at);
      const until = addDays(today, VALID_DAYS);
      const partnerId = newId();
      const valid = { vettingExpiresOn: until, registrationExpiresOn: until, dataProtectionUntil: until };
      await insertPartner(tx, partnerId, organisation, { ...fields, ...valid, codeOfConductOn: today, conflictDeclaredOn: today }, at);
      for (const { country, label, regions = [], premises, except = [] } of places) {
        const placeId = newId();
        await insertPlaces(tx, partnerId, [{ placeId, country, label, regions, premises }]);
        const codes = SERVICE_CODES.filter((each) => !except.includes(each));
        const open = {
          placeId,
          places: this.config.REINTEGRATION_PARTNER_DEMONSTRATION_PLACES ?? placesEach,
          genders: [],
          mixed: false,
          excludes: [],
          active: true,
        };
        await insertServices(
          tx,
          partnerId,
          codes.map((code) => ({ ...open, serviceId: newId(), code })),
          at,
        );
      }
      await recordAudit(
        tx,
        { action: 'partner.create', caller: SYSTEM, subject: partnerId, detail: { organisation, demonstration: true } },
        at,
      );
    });
  }
}

/** A declaration of interests holds for a year and cannot be dated ahead; an invented partner has nobody to renew it. */
async function declareAnew(tx: Tx, { partnerId, version, conflictDeclaredOn }: PartnerRow, at: Date): Promise<void> {
  const today = dayOf(at);
  if (conflictDeclaredOn === null || today < addDays(conflictDeclaredOn, DECLARED_ANEW_DAYS)) return;
  const declared = { conflictDeclaredOn: today };
  if ((await updatePartner(tx, partnerId, version, declared, at)) === null) return;
  await recordAudit(tx, { action: 'partner.change', caller: SYSTEM, subject: partnerId, detail: { ...declared, demonstration: true } }, at);
}
