import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { CasesLoader } from '../../../apps/demonstration/src/cases.loader.js';
import { INVENTED_CASES, inventedWord } from '../../../apps/demonstration/src/invented-cases.js';
import type { InventedCase } from '../../../apps/demonstration/src/invented-cases.js';
import { FORCED_LABOUR } from '../../../apps/demonstration/src/invented-referrals.js';
import type { PublicApi } from '../../../apps/demonstration/src/public-api.client.js';
import type { Baseline } from '../../../apps/demonstration/src/registration.js';

export const BASELINE_FILE = 'deploy/local/demo-cases.json';
const { baseline } = JSON.parse(readFileSync(BASELINE_FILE, 'utf8')) as { baseline: Baseline };

export const newName = (): string => `${inventedWord()} ${inventedWord()}`;

/** Takes a new person through the same steps as the first demonstration case that matches, and returns the case reference. */
export function newCase(
  api: PublicApi,
  matches: (invented: InventedCase) => boolean,
  changes: Partial<InventedCase> = {},
  number: string = randomUUID(),
): Promise<string> {
  const invented = INVENTED_CASES.find(matches);
  if (invented === undefined) throw new Error('The demonstration has no such case.');
  return new CasesLoader(api, baseline, () => new Date()).loadOne({ ...invented, name: newName(), ...changes }, number);
}

export async function newReferral(api: PublicApi): Promise<string> {
  const referral = { ...FORCED_LABOUR, identity: { names: [{ full: newName() }] }, encounteredAt: new Date().toISOString() };
  return (await api.post<{ referralId: string }>('fiona.responder', '/api/referrals', referral, randomUUID())).referralId;
}

/** Registers, assesses, signs, confirms support, approves, stops, refuses and refers. Returns the assessed case and the refused one. */
export async function writeNewCases(api: PublicApi): Promise<string[]> {
  const assessed = await newCase(api, ({ isAssessed }) => isAssessed === true);
  await newCase(api, ({ goal }) => goal === 'suspended');
  const refused = await newCase(api, ({ goal }) => goal === 'refused');
  await newReferral(api);
  return [assessed, refused];
}
