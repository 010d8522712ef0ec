/** G-11: what is checked again inside the last 72 hours before departure. */
export const RECHECKS = {
  consent: { title: 'consent re-confirmed by the person', safeguard: 'SG-23' },
  fitness: { title: 'fitness to travel re-checked (EV-17, EV-35)', safeguard: 'SG-29' },
  litigation: { title: 'litigation record re-checked (EV-10)', safeguard: 'SG-21' },
  'papers-and-plan': { title: 'papers (EV-28) and travel plan (EV-22) in order', safeguard: 'SG-35' },
} as const satisfies Record<string, { title: string; safeguard: string }>;

export type RecheckKind = keyof typeof RECHECKS;
export const RECHECK_KINDS = Object.keys(RECHECKS) as RecheckKind[];
export const RECHECK_WINDOW_HOURS = 72;

/** An enforced return rests on no consent; every other check is asked of every return. */
export function requiredRechecks(ownWish: boolean): RecheckKind[] {
  return RECHECK_KINDS.filter((kind) => ownWish || kind !== 'consent');
}
