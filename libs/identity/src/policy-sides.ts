import { PARTNER_ROLES } from '@safeguard/contracts';
import type { Role } from '@safeguard/contracts';
import { relationsOf } from './policy.js';
import type { Act, Relation } from './policy.js';

/**
 * Sides that one account does not stand on together (docs/concepts/data-protection.md): whoever returns
 * people does not oversee it, whoever runs the system sees no case. A token that names roles of two sides is refused at the door.
 */
export const SIDES = {
  authority: ['officer', 'senior-officer'],
  identification: ['identifier', 'first-responder'],
  support: PARTNER_ROLES,
  person: ['representative', 'guardian', 'counsellor'],
  oversight: ['monitor', 'auditor', 'dpo'],
  analysis: ['analyst'],
  operation: ['operator'],
} as const satisfies Record<string, readonly Role[]>;

export type Side = keyof typeof SIDES;

/** A partner is in the country of origin, and is told less than anybody else (docs/concepts/support.md). */
export const isPartner = ({ roles }: { readonly roles: readonly Role[] }): boolean => SIDES.support.some((role) => roles.includes(role));

/** The sides that these roles belong to, in the order of the table. */
export function sidesOf(roles: readonly Role[]): Side[] {
  return (Object.keys(SIDES) as Side[]).filter((side) => (SIDES[side] as readonly Role[]).some((role) => roles.includes(role)));
}

/**
 * Relations in which a role counts for nothing on a case: monitor and authority are different organisations, counsellor and
 * lawyer are not under enforcement, and a guardian besides is not employed by the receiving partner.
 */
export const INDEPENDENT_OF: Readonly<Partial<Record<Role, readonly Relation[]>>> = {
  monitor: ['own'],
  representative: ['own'],
  counsellor: ['own'],
  guardian: ['own', 'supporting'],
};

/** Acts that somebody else does: another person, not another account of the same one nor, on a case, their deputy. */
export interface Separation {
  readonly acts: readonly Act[];
  /** Whom it must not be. */
  readonly than: readonly string[];
  /** Trigger or constraint that refuses it in the database, whatever code asks. */
  readonly guard: string;
  /** What whoever tries is told. */
  readonly problem: string;
}

/** Separation of duties (docs/concepts/data-protection.md): who must be two people. */
export const SEPARATIONS: readonly Separation[] = [
  {
    acts: ['return.decide', 'return.second-approve'],
    than: [
      'who gave the other signature',
      'who assessed the danger (EV-01)',
      'for the first signature, the author of the senior note (EV-34)',
      'who dismissed an objection',
      'who ended a hold or a suspension',
      'who waived a safeguard',
      'who retracted an adverse record, a failed pre-departure check or a “not understood”',
      'who re-opened the case after a refusal',
      'who was given access on the person’s behalf',
    ],
    guard: 'decision_by_another',
    problem: 'separation-of-duties',
  },
  {
    acts: ['return.reconfirm'],
    than: ['whoever could not have signed the approval'],
    guard: 'approval_by_another',
    problem: 'separation-of-duties',
  },
  {
    acts: ['return.lift'],
    than: ['who signed the waiver first', 'who approved the return or re-confirmed it'],
    guard: 'lift_by_another',
    problem: 'separation-of-duties',
  },
  {
    acts: ['return.stop-end'],
    than: ['who stopped the return', 'who approved it or re-confirmed it'],
    guard: 'stop_end_by_another',
    problem: 'separation-of-duties',
  },
  {
    acts: ['objection.resolve'],
    than: ['who lodged the objection', 'who decided on the return or re-confirmed it'],
    guard: 'objection_resolution_by_other_eyes',
    problem: 'separation-of-duties',
  },
  {
    acts: ['return.review-earlier-files'],
    than: ['who registered the return'],
    guard: 'stop_end_names_earlier_files',
    problem: 'separation-of-duties',
  },
  {
    acts: ['return.decide-identity'],
    than: ['to conclude "different people": who registered or approved either case', 'to confirm it: who gave the first answer'],
    guard: 'identity_decision_second_person',
    problem: 'separation-of-duties',
  },
  {
    acts: ['return.invite'],
    than: [
      'who has access on the person’s behalf',
      'and, for access on the person’s behalf, anyone who worked on the case for the authority',
    ],
    guard: 'case_access_by_another',
    problem: 'separation-of-duties',
  },
  {
    acts: ['return.assign'],
    than: ['as deputy, the responsible officer'],
    guard: 'assignment_of_equal_deputy',
    problem: 'deputy-unequal',
  },
  {
    acts: ['support-request.call-back'],
    than: ['who recorded the partner’s answer'],
    guard: 'confirmation_second_person',
    problem: 'second-person',
  },
  {
    acts: ['support-request.call-back'],
    than: ['who recorded the acceptance of a changed arrival time'],
    guard: 'arrival_hour_second_person',
    problem: 'second-person',
  },
  {
    acts: ['country-event.record'],
    than: ['for a region that is to count as safer than its country, who proposed it'],
    guard: 'region_override_second',
    problem: 'second-analyst',
  },
  {
    acts: ['country-event.record'],
    than: ['to end what makes a region count as more dangerous, who asked for that'],
    guard: 'region_override_raised_until_two_agree',
    problem: 'second-analyst',
  },
  {
    acts: ['country-event.record'],
    than: ['to end a crisis, an advisory or a suspension of returns, who asked for that'],
    guard: 'flag_entry_stands_until_two_agree',
    problem: 'second-analyst',
  },
  {
    acts: ['country-event.record'],
    than: ['for a finding that a crisis does not affect a place, who entered it'],
    guard: 'flag_entry_second',
    problem: 'second-analyst',
  },
  {
    acts: ['country-event.record'],
    than: ['for a favourable note on a place, who recorded it'],
    guard: 'region_note_second',
    problem: 'second-analyst',
  },
  {
    acts: ['country-event.record'],
    than: ['to retract an adverse note on a place, who asked for that'],
    guard: 'region_note_warns_until_two_agree',
    problem: 'second-analyst',
  },
  {
    acts: ['indicator.import'],
    than: ['to extend an annual edition, who first confirmed that it is still the newest'],
    guard: 'edition_extension_second',
    problem: 'second-analyst',
  },
  {
    acts: ['account.invite'],
    than: ['for an invitation that a second operator releases, who sent it'],
    guard: 'invitation_released_by_another',
    problem: 'not-yours-to-invite',
  },
];

/** How somebody stands to one case, as the service that owns the case knows it. */
export interface StandingTo {
  readonly relations: readonly Relation[];
  /** Roles in which the account was invited to the case. */
  readonly invitedAs: readonly string[];
}

/** Those of `roles` in which somebody who stands to a case like this may do the act to it. */
export function rolesOn(roles: readonly Role[], act: Act, { relations, invitedAs }: StandingTo): Role[] {
  const holds = (relation: Relation, role: Role): boolean =>
    relation === 'any' || relation === 'mandate' || (relation === 'invited' ? invitedAs.includes(role) : relations.includes(relation));
  return roles
    .filter((role) => !(INDEPENDENT_OF[role] ?? []).some((relation) => relations.includes(relation)))
    .filter((role) => relationsOf(role, act).some((relation) => holds(relation, role)));
}
