import { addDays, AWAY_AFTER_DAYS, dayOf } from '@safeguard/contracts';
import { queryOnce } from '../database.client.js';
import { failed, failuresOrOk } from './finding.js';
import type { Check } from './check.service.js';
import { vettedPartners } from './partners.service.js';

interface AlertRecipients {
  readonly organisation: string;
  readonly roles: readonly string[];
  readonly subscribers: number;
  readonly dutyContacts: number;
}

const FIX_FOR_STAFF = 'One of its people must sign in and add an address under Alerts, in Notification settings or Duty contacts.';
const FIX_FOR_NO_ACCOUNT =
  'It has no account that was used within five weeks and is still active, and a duty contact cannot act on cases. ' +
  'Have one of its people sign in, or invite one under Colleagues.';
const FIX_FOR_PARTNER = 'Enter its e-mail address for requests under Partners, or have its coordinator sign in and subscribe under Alerts.';

/**
 * Reports each organisation that would receive no alerts. Covers staff organisations, vetted partners and any organisation whose users sign
 * in.
 */
export const checkAlertRecipients: Check = async (context) => {
  const { settings, servers, now } = context;
  const known = await queryOnce<AlertRecipients>(
    await servers.roleUrl('notification_owner'),
    'SELECT organisation, roles, subscribers, duty_contacts AS "dutyContacts" FROM organisation_reach($1)',
    [addDays(dayOf(now), -AWAY_AFTER_DAYS)],
  );
  const partners = new Map((await vettedPartners(context)).map((partner) => [partner.organisation, partner]));
  const staffed = new Set(known.filter(({ roles }) => roles.length > 0).map(({ organisation }) => organisation));
  // An organisation without users can act only if it is a partner with its own system.
  const reached = known.filter(({ organisation, subscribers, dutyContacts }) =>
    staffed.has(organisation) ? subscribers + dutyContacts > 0 : partners.has(organisation) && subscribers > 0,
  );
  const fixFor = (organisation: string): string => {
    if (partners.has(organisation)) return FIX_FOR_PARTNER;
    return staffed.has(organisation) ? FIX_FOR_STAFF : FIX_FOR_NO_ACCOUNT;
  };
  const isLiaisonReached = reached.some(({ roles }) => roles.includes('partner-liaison'));
  const isReached = (organisation: string): boolean => {
    const { hasAddress = false, hasAccount = true } = partners.get(organisation) ?? {};
    return hasAddress || (!hasAccount && isLiaisonReached) || reached.some((each) => each.organisation === organisation);
  };
  const staff = Object.keys(JSON.parse(settings['ISSUER_STAFF'] || '{}') as object);
  const all = [...new Set([...staff, ...partners.keys(), ...known.map(({ organisation }) => organisation)])].sort();
  return failuresOrOk(
    all.filter((each) => !isReached(each)).map((each) => failed(`Nobody at ${each} can be reached.`, fixFor(each))),
    `Organisations that can be reached: ${String(all.length)}.`,
  );
};
