import type { ServiceCode } from '@safeguard/contracts';
import type { DisclosedLeg } from '../journey/itinerary.js';

export const RECEIVER_ANSWERS = ['accepted', 'refused'] as const;
export const RECEIVER_STATES = ['awaited', ...RECEIVER_ANSWERS] as const;
/** What the lead partner has said about a journey's other receiver or new arrival point. */
export type ReceiverState = (typeof RECEIVER_STATES)[number];

export interface ConfirmingPartner {
  readonly confirmationId: string;
  readonly partnerId: string;
  readonly organisation: string;
  readonly services: readonly ServiceCode[];
  readonly lead: boolean;
  readonly hasAccount: boolean;
}

/** A partner's entry in the directory. Both fields are null while the directory is unavailable. */
export interface DirectoryEntry {
  readonly name: string | null;
  readonly phone: string | null;
}

export type ListedPartner = ConfirmingPartner & DirectoryEntry;

/** The partners that have confirmed support for a return. */
export interface Reception<Partner = ListedPartner> {
  readonly partners: readonly Partner[];
  readonly lead: Partner | null;
  /** The partner that meets the person on arrival (SV-01). */
  readonly receiving: Partner | null;
}

export function receptionOf<Partner extends ConfirmingPartner>(partners: readonly Partner[]): Reception<Partner> {
  const lead = partners.find((partner) => partner.lead) ?? null;
  return { partners, lead, receiving: partners.find(({ services }) => services.includes('SV-01')) ?? null };
}

/** The lead and the receiving partner, if they cannot read the details in the console. */
export const partnersToCall = <Partner extends ConfirmingPartner>({ lead, receiving }: Reception<Partner>): Partner[] =>
  [...new Set([lead, receiving])].flatMap((partner) => (partner === null || partner.hasAccount ? [] : [partner]));

/** Ignores case, accents and punctuation. */
export const plain = (name: string): string =>
  name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** Matches a partner by its id or its name, with or without a trailing remark in brackets. */
function isPartner(typed: string, { organisation, name }: ListedPartner): boolean {
  const names = name === null ? [] : [name, name.replace(/\([^()]*\)$/, '')];
  return plain(typed) !== '' && [organisation, ...names].map(plain).includes(plain(typed));
}

/**
 * Returns the indexes of the legs whose contact is not a confirming partner. The first leg into the destination country needs the receiving
 * partner, and later ones any confirming partner. Partners do not work in transit countries.
 */
export function unconfirmedLegs(legs: readonly DisclosedLeg[], { partners, receiving }: Reception): number[] {
  if (receiving === null) return [];
  const destination = legs.at(-1)?.toCountry;
  const arrival = legs.findIndex(({ toCountry }) => toCountry === destination);
  return legs.flatMap(({ toCountry, contact }, index) => {
    const expected = index === arrival ? [receiving] : partners;
    const isConfirmed = contact.reason == null && expected.some((partner) => isPartner(contact.organisation, partner));
    return toCountry !== destination || isConfirmed ? [] : [index];
  });
}

/**
 * Returns the legs whose contact is neither a confirming partner nor accepted by the lead partner. The person must not be told to go with
 * that contact.
 */
export const unacceptedLegs = (legs: readonly DisclosedLeg[], reception: Reception, isReceiverAccepted: boolean): number[] =>
  isReceiverAccepted ? [] : unconfirmedLegs(legs, reception);
