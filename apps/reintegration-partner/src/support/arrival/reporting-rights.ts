interface Who {
  readonly organisation: string;
  readonly roles: readonly string[];
}
interface Led {
  readonly organisation: string | null;
  readonly byLiaison: boolean;
}

/** Of the partner itself, as one of its people: a liaison speaks for others, also one whom a partner employs. */
export const isOfPartner = ({ organisation, roles }: Who, led: Led): boolean =>
  led.organisation === organisation && (roles.includes('partner-coordinator') || roles.includes('partner-caseworker'));

/** Who says what became of somebody: the people of the partner that leads, or a liaison where it has no account. */
export const looksAfter = (who: Who, led: Led): boolean =>
  isOfPartner(who, led) || (led.byLiaison && who.roles.includes('partner-liaison'));
