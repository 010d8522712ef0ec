interface ReportingUser {
  readonly organisation: string;
  readonly roles: readonly string[];
}
interface Led {
  readonly organisation: string | null;
  readonly byLiaison: boolean;
}

/** Whether the user is a member of the partner's own staff. A liaison speaks for others, even if the partner employs them. */
export const isPartnerStaff = ({ organisation, roles }: ReportingUser, led: Led): boolean =>
  led.organisation === organisation && (roles.includes('partner-coordinator') || roles.includes('partner-caseworker'));

/** Whether the user may report on the person: the lead partner's staff, or a liaison if that partner has no account. */
export const mayReportFor = (user: ReportingUser, led: Led): boolean =>
  isPartnerStaff(user, led) || (led.byLiaison && user.roles.includes('partner-liaison'));
