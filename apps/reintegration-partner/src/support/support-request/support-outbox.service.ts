import { Injectable } from '@nestjs/common';
import {
  AttentionRaised,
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
import { Outbox } from '@safeguard/messaging';
import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { takeHostStates } from './host-request.queries.js';
import { numberOf } from './offer-view.js';

/** Consumers take the `caseRef` of these messages for that of a return. */
const ABOUT_RETURNS = [SupportRequested, SupportConfirmed, SupportDeclined, SupportLapsed, SupportWithdrawn, PartnerBarred];

const isAboutReturn = (message: object): message is { readonly caseRef: string } => ABOUT_RETURNS.some((type) => message instanceof type);

/** An alert about a host request goes to partners only. */
function forPartners(message: object): object[] {
  if (!(message instanceof AttentionRaised) || message.authority !== HOST_AUTHORITY) return [message];
  const audience = message.audience.filter(({ role }) => role.startsWith('partner-'));
  return audience.length === 0 ? [] : [Object.assign(new AttentionRaised(), message, { audience })];
}

/**
 * Returns and host requests share all their logic, but no message. For a host request this publishes its whole state instead,
 * so add messages after the writes that they report.
 */
@Injectable()
export class SupportOutbox {
  constructor(private readonly outbox: Outbox) {}

  async add(tx: Tx, messages: readonly object[]): Promise<void> {
    const caseRefs = messages.filter(isAboutReturn).map(({ caseRef }) => caseRef);
    const states = caseRefs.length === 0 ? [] : await asSystem(tx, () => takeHostStates(tx, caseRefs));
    const isReplaced = (message: object): boolean => isAboutReturn(message) && states.some(({ caseRef }) => caseRef === message.caseRef);
    await this.outbox.add(tx, [
      ...messages.filter((message) => !isReplaced(message)).flatMap(forPartners),
      ...states.map(({ requestNumber, ...state }) => messageOf(HostSupportChanged, { ...state, number: numberOf(requestNumber) })),
    ]);
  }
}
