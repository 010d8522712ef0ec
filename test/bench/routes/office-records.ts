/** What an office keeps besides its cases: colleagues, partners, counselling organisations and country briefs. */
import { Browser, SoftwareAuthenticator } from '@safeguard/testing';
import { inventedWord } from '../../../apps/demonstration/src/invented-cases.js';
import { accept } from '../../e2e/invitations.js';
import type { FreshSystem } from '../fresh-system.mjs';
import { mailedPath } from './mail.js';
import { ANALYST, day, post, REASONS, SECOND_SENIOR, SENIOR } from './steps.js';
import type { Ids } from './steps.js';
import type { TimedApi } from './timed-api.js';

/** No case goes to this country, so its partners get no requests and its brief outdates no assessment. */
export const QUIET_COUNTRY = 'VN';

const newAddress = (): string => `${inventedWord().toLowerCase()}@office.example`;

/** A colleague is invited, approved and joins with a passkey. Two senior officers then take one of the roles away. */
async function admitColleague(api: TimedApi, system: FreshSystem): Promise<void> {
  const email = newAddress();
  let userId = '';
  const link = await mailedPath(system, '/invitation/', async () => {
    const invitation = { roles: ['officer', 'analyst'], organisation: 'authority-north', email };
    const invited = await post<{ invitationId: string; userId: string }>(api, SENIOR, '/api/invitations', invitation);
    await post(api, SECOND_SENIOR, `/api/invitations/${invited.invitationId}/release`, { email });
    ({ userId } = invited);
  });
  await accept(system.issuer + link, inventedWord(), new Browser(), new SoftwareAuthenticator());
  await post(api, SENIOR, `/api/accounts/${userId.split('|').at(-1) ?? ''}/roles`, { roles: ['officer'] });
}

async function vetPartner(api: TimedApi): Promise<void> {
  const partner = { name: inventedWord(), languages: ['en'], places: [{ country: QUIET_COUNTRY, label: 'House' }] };
  const path = `/api/partners/${(await post<{ partnerId: string }>(api, SENIOR, '/api/partners', partner)).partnerId}`;
  await post(api, SENIOR, `${path}/services`, { code: 'SV-03', places: 5 });
  const checked = {
    vettingExpiresOn: day(300),
    registrationExpiresOn: day(300),
    dataProtectionUntil: day(300),
    codeOfConductOn: day(-1),
    conflictDeclaredOn: day(-1),
    transferGround: 'standard-clauses',
  };
  const { version } = await api.get<{ version: number }>(SENIOR, path);
  const first = await api.patch<{ version: number }>(SENIOR, path, { ...checked, status: 'vetted' }, version);
  await api.patch(SECOND_SENIOR, path, { status: 'vetted' }, first.version);
}

/** An authority has at most 50 counselling organisations, so one replaces another. */
async function tryCounsellingOrganisation(api: TimedApi): Promise<void> {
  const path = '/api/counselling-organisations';
  const { organisationId = '' } = await post(api, SENIOR, path, { name: inventedWord(), email: newAddress(), language: 'en' });
  await api.delete(SENIOR, `${path}/${organisationId}`);
}

/** Imports two entries of another office, and checks one of them. */
async function importBrief(api: TimedApi): Promise<void> {
  const path = `/api/countries/${QUIET_COUNTRY}/brief`;
  const sources = [{ publisher: 'Generated', title: 'Generated', publishedOn: day(-30), paragraph: '1' }];
  const entries = [inventedWord(), inventedWord()].map((town) => ({
    topic: 'shelters',
    kind: 'evidence',
    text: `${town}: ${REASONS}`,
    isModelWritten: false,
    sources,
  }));
  await post(api, ANALYST, `${path}/imports`, { format: 'return-safeguard-brief/1', country: QUIET_COUNTRY, entries });
  const { items } = await api.get<{ items: [{ entry: Ids }] }>(ANALYST, `${path}/unchecked?topic=shelters`);
  const { entryId, revision } = items[0].entry;
  await post(api, ANALYST, `${path}/checks`, { entries: [{ entryId, revision }] });
}

async function adoptRulebook(api: TimedApi): Promise<void> {
  const { digest } = await api.get<Ids>(SENIOR, '/api/rulebook/adoption');
  await post(api, SENIOR, '/api/rulebook/adoption', { digest });
}

export async function addOfficeRecords(api: TimedApi, system: FreshSystem): Promise<void> {
  await admitColleague(api, system);
  await vetPartner(api);
  await tryCounsellingOrganisation(api);
  await importBrief(api);
  await adoptRulebook(api);
}
