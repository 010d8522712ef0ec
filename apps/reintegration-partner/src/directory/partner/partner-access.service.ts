import { isAllowedIn } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { readPartner } from './partner.queries.js';
import type { PartnerRow } from './partner.queries.js';

/** Only an operator decides whether a partner may work at all. The partner's coordinator only changes its services and contact details. */
const OPERATOR = 'operator';

export const notFound = (): Problem => new Problem('not-found', 404, 'The partner was not found, or you do not have access to it.');
export const revisionChanged = (revision: number): Problem =>
  new Problem('revision-changed', 412, 'The entry has changed since you read it. Read it again before updating it.', { revision });

/** Authorities and monitors see all partners. A partner sees only itself. */
export function seesAllPartners(caller: Caller): boolean {
  return isAllowedIn('any', caller.roles, 'partner.read');
}

const isOperator = (caller: Caller): boolean => caller.roles.includes(OPERATOR);
export const mayEditPartner = (caller: Caller, partner: PartnerRow): boolean =>
  isOperator(caller) || partner.organisation === caller.organisation;

export function requireOperator(caller: Caller): void {
  if (!isOperator(caller)) throw new Problem('forbidden', 403, 'Only an operator can make this change to the partner directory.');
}

export const isContactChangeByPartner = (caller: Caller, change: object): boolean =>
  !isOperator(caller) &&
  Object.keys(change).length > 0 &&
  Object.keys(change).every((name) => name === 'contactEmail' || name === 'contactPhone');

/** A new proposal replaces another person's, and a coordinator must not discard an operator's. */
export function refuseReplacingProposal({ proposed, firstWordIsYours }: PartnerRow): void {
  if (proposed !== null && !firstWordIsYours)
    throw new Problem('proposal-pending', 409, 'Another change to this partner awaits an operator. Try again once it is settled.');
}

export async function requirePartner(tx: Tx, partnerId: string): Promise<PartnerRow> {
  const partner = await readPartner(tx, partnerId);
  if (partner === undefined) throw notFound();
  return partner;
}

export async function requireEditablePartner(tx: Tx, caller: Caller, partnerId: string): Promise<PartnerRow> {
  const partner = await requirePartner(tx, partnerId);
  if (!mayEditPartner(caller, partner)) throw notFound();
  return partner;
}
