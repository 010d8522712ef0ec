import { Injectable } from '@nestjs/common';
import {
  AttentionRaised,
  FundingTerms,
  HOST_AUTHORITY,
  HostSupportChanged,
  messageOf,
  PartnerBarred,
  SupportConfirmed,
  SupportDeclined,
  SupportLapsed,
  SupportRequested,
  SupportWithdrawn,
} from '@safeguard/contracts';
import type { Audience } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { fundedOffers } from './funding.queries.js';
import { takeHostStates } from './host-request.queries.js';
import { numberOf } from './offer-view.js';
import { pausedAmong } from './pause.queries.js';

/** The messages whose `caseRef` consumers assume to refer to a return. */
const ABOUT_RETURNS = [SupportRequested, SupportConfirmed, SupportDeclined, SupportLapsed, SupportWithdrawn, PartnerBarred];

const isAboutReturn = (message: object): message is { readonly caseRef: string } => ABOUT_RETURNS.some((type) => message instanceof type);

const isPartnerRole = ({ role }: Audience): boolean => role.startsWith('partner-');

/**
 * Whether a pause withholds this alert from partners. An order to stop tracing a family (AL-15) protects the person, so it is sent during a
 * pause too.
 */
const isSilencedByPause = (message: object): message is AttentionRaised =>
  message instanceof AttentionRaised && message.code !== 'AL-15' && message.audience.some(isPartnerRole);

const addressed = (alert: AttentionRaised, audience: readonly Audience[]): object[] =>
  audience.length === 0 ? [] : [Object.assign(new AttentionRaised(), alert, { audience })];

/** Alerts about a paused request go to the authority only. */
async function withoutPaused(tx: Tx, messages: readonly object[]): Promise<readonly object[]> {
  const caseRefs = messages.filter(isSilencedByPause).flatMap(({ caseRef }) => caseRef ?? []);
  if (caseRefs.length === 0) return messages;
  const paused = await asSystem(tx, () => pausedAmong(tx, caseRefs));
  return messages.flatMap((message) =>
    isSilencedByPause(message) && paused.includes(message.caseRef ?? '')
      ? addressed(
          message,
          message.audience.filter((each) => !isPartnerRole(each)),
        )
      : [message],
  );
}

/** Adds to each confirmation message the funding terms on which its partner was asked. */
async function withFunding(tx: Tx, messages: readonly object[]): Promise<readonly object[]> {
  const caseRefs = messages.flatMap((message) => (message instanceof SupportConfirmed ? message.caseRef : []));
  if (caseRefs.length === 0) return messages;
  const offers = await asSystem(tx, () => fundedOffers(tx, caseRefs));
  const terms = new Map(offers.map(({ caseRef, partnerId, funding }) => [caseRef + partnerId, funding]));
  return messages.map((message) => {
    const funding = message instanceof SupportConfirmed ? terms.get(message.caseRef + message.partnerId) : undefined;
    return funding === undefined
      ? message
      : Object.assign(new SupportConfirmed(), message, { funding: Object.assign(new FundingTerms(), funding) });
  });
}

/** An alert about a host request goes to partners only. */
function forPartners(message: object): object[] {
  if (!(message instanceof AttentionRaised) || message.authority !== HOST_AUTHORITY) return [message];
  return addressed(message, message.audience.filter(isPartnerRole));
}

/**
 * The outbox for returns and host-country requests, which share their logic but not their messages. For a host request it publishes the
 * request's whole state instead, so add messages only after the writes that they report.
 */
@Injectable()
export class SupportOutbox {
  constructor(private readonly outbox: Outbox) {}

  async add(tx: Tx, messages: readonly object[]): Promise<void> {
    const caseRefs = messages.filter(isAboutReturn).map(({ caseRef }) => caseRef);
    const states = caseRefs.length === 0 ? [] : await asSystem(tx, () => takeHostStates(tx, caseRefs));
    const isReplaced = (message: object): boolean => isAboutReturn(message) && states.some(({ caseRef }) => caseRef === message.caseRef);
    await this.outbox.add(tx, [
      ...(await withoutPaused(tx, await withFunding(tx, messages))).filter((message) => !isReplaced(message)).flatMap(forPartners),
      ...states.map(({ requestNumber, ...state }) => messageOf(HostSupportChanged, { ...state, number: numberOf(requestNumber) })),
    ]);
  }
}
