import { queryOnce } from '../database.client.js';
import { failed, ok } from './finding.js';
import type { Check } from './check.service.js';

const FIX = `Set COUNTRY_RISK_AUTHORITY_STATES, for example to '{"ministry":"IT"}', and restart.`;

/** Checks that each authority has a State. Authorities are found through their built-in officer accounts or their first reviewed return. */
export const checkAuthorityStates: Check = async ({ settings, servers }) => {
  const states = JSON.parse(settings['COUNTRY_RISK_AUTHORITY_STATES'] || '{}') as Record<string, string>;
  const staff = Object.entries(JSON.parse(settings['ISSUER_STAFF'] || '{}') as Record<string, string[]>);
  const withReturns = await queryOnce<{ authority: string }>(
    await servers.roleUrl('country_risk_owner'),
    'SELECT DISTINCT authority FROM reviewed_return ORDER BY authority',
  );
  const authorities = new Set([
    ...staff.filter(([, roles]) => roles.includes('officer') || roles.includes('senior-officer')).map(([organisation]) => organisation),
    ...withReturns.map(({ authority }) => authority),
  ]);
  const missing = [...authorities].filter((authority) => !Object.hasOwn(states, authority));
  const named = Object.entries(states).map(([authority, state]) => `${authority} (${state})`);
  if (missing.length === 0 && named.length > 0) return [ok(`Every authority has a State: ${named.join(', ')}.`)];
  return [failed(`No State is set for ${missing.join(', ') || 'any authority'}, so no national or EU rules apply.`, FIX)];
};
