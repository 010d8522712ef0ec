import { messageOf, ReturnSubmitted } from '@safeguard/contracts';
import type { MessageClass } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { baselineEvidence, baselineFacts, emptyTables, testAuditKeyFile, until, untilWaitingForLock } from '@safeguard/testing';
import type request from 'supertest';
import { ServiceHarness } from '../../../libs/messaging/test/service-harness.js';
import type { User } from '../../../libs/messaging/test/service-harness.js';
import { SCHEMA } from '../src/database/index.js';
import { ReintegrationPartnerConfig } from '../src/reintegration-partner.config.js';
import { reintegrationPartnerOptions } from '../src/reintegration-partner.service-options.js';
import { UpgradesWorker } from '../src/upgrades/upgrades.worker.js';
import { DueWorker } from '../src/maintenance/timer/due.worker.js';

export const TODAY = '2027-03-01';
export const WINDOW = { earliest: '2027-03-22', latest: '2027-03-24' };
export const COORDINATOR: User = 'carla.coordinator';
export const OTHER: User = 'celia.coordinator';
export const OPERATOR: User = 'otto.operator';

/** Builds the facts of a case that requires the eight `BASELINE_SERVICES`, recorded on the test's day. */
export function facts(overrides: Partial<ReturnSubmitted> = {}): ReturnSubmitted {
  return messageOf(ReturnSubmitted, {
    caseRef: newId(),
    revision: 1,
    recordedAt: `${TODAY}T09:00:00.000Z`,
    authority: 'authority-north',
    destinationCountry: 'MD',
    destinationRegion: 'MD-CU',
    travelWindow: WINDOW,
    persons: [person()],
    facts: baselineFacts({ isChild: 'no', dependentChildren: 'no', exposedGroup: 'not-disclosed', languages: ['ro'], gender: 'feminine' }),
    evidence: baselineEvidence(TODAY),
    addedServices: [],
    excludedPlaces: [],
    ...overrides,
  });
}

export function person(overrides: Partial<ReturnSubmitted['persons'][number]> = {}): ReturnSubmitted['persons'][number] {
  return {
    personRef: newId(),
    role: 'principal',
    ageBand: '21-29',
    gender: 'feminine',
    destinationAdmission: 'national',
    travelFitness: 'fit',
    bestInterestsOutcome: 'unknown',
    childHeard: 'unknown',
    ...overrides,
  };
}

export const BASELINE_SERVICES = ['SV-01', 'SV-02', 'SV-05', 'SV-08', 'SV-16', 'SV-23', 'SV-24', 'SV-26'];

/** Runs the service with its own database, broker vhost and token issuer. */
export class PartnerHarness extends ServiceHarness {
  static async start(): Promise<PartnerHarness> {
    return new PartnerHarness(
      await ServiceHarness.createEnvironment('reintegration-partner', SCHEMA, `${TODAY}T09:00:00.000Z`, ({ database, vhost, issuer }) =>
        reintegrationPartnerOptions(
          Object.assign(new ReintegrationPartnerConfig(), {
            DATABASE_URL: database.url('reintegration_partner_app'),
            AUDIT_KEY_FILE: testAuditKeyFile(),
            AMQP_URL: vhost.url,
            OIDC_ISSUERS: JSON.stringify(issuer.issuers),
            REINTEGRATION_PARTNER_DUE_POLL_MS: 0,
          }),
        ),
      ),
    );
  }

  watch(...types: readonly MessageClass[]): Promise<void> {
    return this.watchAt('safeguard.events', types);
  }

  /** Waits until the service has published a matching message. */
  async expectPublished<T extends object>(messageClass: MessageClass<T>, matches: (message: T) => boolean): Promise<T> {
    return until(
      () => this.published(messageClass, matches)[0],
      undefined,
      `${messageClass.type} that ${matches.toString().slice(0, 120)}`,
    );
  }

  send(message: object, id?: string): Promise<string> {
    return this.probe.sendEvent(message, id === undefined ? {} : { id });
  }

  /** Sends the facts and waits for the support request of their revision. */
  async requested(message: ReturnSubmitted): Promise<{ requestId: string }> {
    await this.send(message);
    return until(
      async () =>
        (
          await this.db.query<{ requestId: string }>(
            'SELECT support_request_id AS "requestId" FROM support_request WHERE case_ref = $1 AND revision = $2',
            [message.caseRef, message.revision],
          )
        ).rows[0],
      60_000,
      `the request of revision ${String(message.revision)}`,
    );
  }

  /** Creates a vetted partner with one location, which offers `services` with a capacity of `places` each. */
  async partner(
    organisation: string,
    overrides: {
      readonly country?: string;
      readonly services?: readonly string[];
      readonly places?: number;
      readonly partner?: object;
      readonly place?: object;
    } = {},
  ): Promise<{ partnerId: string; serviceIds: Record<string, string> }> {
    const created = await this.call(OPERATOR, 'post', '/api/partners', {
      organisation,
      name: `Partner ${organisation}`,
      status: 'vetted',
      vettingExpiresOn: '2030-01-01',
      registrationExpiresOn: '2030-01-01',
      codeOfConductOn: '2026-01-01',
      dataProtectionUntil: '2030-01-01',
      conflictDeclaredOn: '2027-01-01',
      languages: ['ro'],
      specialisations: ['trafficking'],
      places: [
        {
          country: overrides.country ?? 'MD',
          label: 'House',
          premises: (overrides.country ?? 'MD') === 'MD' ? ['MD-BA'] : [],
          ...overrides.place,
        },
      ],
      ...overrides.partner,
    });
    if (created.status !== 201) throw new Error(`partner: ${JSON.stringify(created.body)}`);
    // Skips the second operator's confirmation, which `partner.spec` covers.
    await this.db.query(`UPDATE partner SET status = 'vetted' WHERE partner_id = $1 AND checked_by IS NOT NULL`, [created.body.partnerId]);
    const { partnerId } = created.body;
    return { partnerId, serviceIds: await this.offer(partnerId, overrides.services ?? BASELINE_SERVICES, overrides.places ?? 20) };
  }

  /**
   * Adds the last service through the API, which triggers the effects of a directory change. The others are inserted directly, because a
   * call for each is slow.
   */
  private async offer(partnerId: string, codes: readonly string[], places: number): Promise<Record<string, string>> {
    const code = codes.at(-1);
    if (code === undefined) return {};
    const others = Object.fromEntries(codes.slice(0, -1).map((each) => [each, newId()]));
    await this.db.query(
      `INSERT INTO partner_service (partner_service_id, partner_id, partner_place_id, code, places, capacity_confirmed_at)
       SELECT s.value::uuid, partner_id, partner_place_id, s.key, $3, $4 FROM partner_place, jsonb_each_text($2) AS s WHERE partner_id = $1`,
      [partnerId, others, places, this.clock.now()],
    );
    const made = await this.call(OPERATOR, 'post', `/api/partners/${partnerId}/services`, { code, places });
    if (made.status !== 201) throw new Error(`service: ${JSON.stringify(made.body)}`);
    return { ...others, [code]: made.body.serviceId };
  }

  confirm(user: User, requestId: string, body: object = {}, headers: Record<string, string> = {}): Promise<request.Response> {
    const confirmation = { services: BASELINE_SERVICES, coversFrom: '2027-03-22', coversTo: '2027-03-28', ...body };
    return this.call(user, 'post', `/api/support-requests/${requestId}/confirmation`, confirmation, headers);
  }

  asSystem<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.app.get(Transactions).run(SYSTEM, work);
  }

  /** Starts `second` before `first` commits. The clock advances a minute while `second` waits for a lock that `first` holds. */
  async race(first: (tx: Tx) => Promise<unknown>, second: () => Promise<unknown>): Promise<void> {
    const { waiting } = await this.asSystem(async (tx) => {
      await first(tx);
      const begun = { waiting: second() };
      await untilWaitingForLock(this.db);
      this.clock.advance({ minutes: 1 });
      return begun;
    });
    await waiting;
  }

  /** Runs the work that is due at the test's current time. */
  async due(): Promise<void> {
    await this.emptyPeerQueues();
    await this.app.get(UpgradesWorker).runDue();
    await this.app.get(DueWorker).runDue();
  }

  override async drain(): Promise<void> {
    await this.emptyPeerQueues();
    await super.drain();
  }

  /** Purges the peer services' queues. Due work waits for peers that lag behind, and no peer consumes messages in these tests. */
  private async emptyPeerQueues(): Promise<void> {
    for (const peer of ['intake', 'country-risk', 'notification']) await this.probe.channel.purgeQueue(`${peer}.events`);
  }

  async emptyDirectory(): Promise<void> {
    await this.settled();
    await emptyTables(this.db, ['partner', 'support_case', 'funding_terms', 'partner_import', 'destination_without_partner']);
    await this.db.query('UPDATE directory_version SET version = version + 1, whole_since = version + 1');
  }
}
