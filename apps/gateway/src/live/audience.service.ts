import { accountPseudonym, NOTIFIED_BY_INVITATION } from '@safeguard/contracts';
import type { AlertRaised, ReturnUpdated } from '@safeguard/contracts';
import { isAllowedIn, rolesOnCaseFor } from '@safeguard/identity';
import type { Reader } from './recent-events.js';

type AboutAlert = Pick<AlertRaised, 'audience'>;
type AboutStatus = Pick<ReturnUpdated, 'authority' | 'invited'>;

/**
 * Returns whether a user may receive an alert. An alert goes to the roles that it names, limited to an organisation if it names one, and to
 * invited accounts.
 */
export function mayReceiveAlert(reader: Reader, alert: AboutAlert): boolean {
  return alert.audience.some(
    ({ role, organisation = reader.organisation, account }) =>
      (reader.roles as readonly string[]).includes(role) &&
      (account !== undefined || NOTIFIED_BY_INVITATION.includes(role)
        ? account === accountPseudonym(reader)
        : organisation === reader.organisation),
  );
}

/**
 * Returns whether a user may be notified that a case changed. They must be able to read it as its authority, as oversight, or through an
 * invitation whose role still applies. Partners are notified through their own alerts.
 */
export function mayReceiveStatus(reader: Reader, { authority, invited = [] }: AboutStatus): boolean {
  const { roles, organisation } = reader;
  const relation = authority === organisation ? 'own' : 'mandate';
  if (isAllowedIn(relation, roles, 'return.read')) return true;
  if (invited.length === 0 || !isAllowedIn('invited', roles, 'return.read')) return false;
  const invitedAs = invited.filter(({ account }) => account === accountPseudonym(reader)).map(({ role }) => role);
  return rolesOnCaseFor(roles, 'return.read', { relations: relation === 'own' ? ['own'] : [], invitedAs }).length > 0;
}
