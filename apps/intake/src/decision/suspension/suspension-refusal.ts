import type { Role } from '@safeguard/contracts';

/** The bodies that can order a return moratorium (SG-14). */
export const SUSPENSION_SOURCES = ['authority', 'court', 'monitor'] as const;
export type SuspensionSource = (typeof SUSPENSION_SOURCES)[number];

export interface RequestedOrder {
  readonly organisation?: string;
  readonly country?: string;
  readonly source: SuspensionSource;
  readonly document?: string;
}

export interface Refusal {
  readonly pointer: string;
  readonly rule: string;
  readonly detail: string;
}

/**
 * Validates a suspension order. A senior officer can suspend only their own authority's returns, and a monitor any authority's. Each
 * records either their own order or a court order with its document. No single order can cover all authorities and all destinations.
 */
export function suspensionRefusals(order: RequestedOrder, by: { readonly role: Role; readonly organisation: string }): Refusal[] {
  const refusals: Refusal[] = [];
  const isMonitor = by.role === 'monitor';
  if (!isMonitor && order.organisation !== undefined && order.organisation !== by.organisation) {
    refusals.push({ pointer: '#/organisation', rule: 'own-authority', detail: 'must be your own authority' });
  }
  if (isMonitor && order.organisation === undefined && order.country === undefined) {
    refusals.push({ pointer: '#/country', rule: 'target-required', detail: 'must specify an authority or a destination' });
  }
  if (order.source !== 'court' && order.source !== (isMonitor ? 'monitor' : 'authority')) {
    refusals.push({ pointer: '#/source', rule: 'own-order', detail: 'must be your own order or a court’s' });
  }
  if (order.source === 'court' && order.document === undefined) refusals.push(DOCUMENT_REQUIRED);
  return refusals;
}

/** Rejects an unknown authority, because an order with a misspelt name would be recorded but would block no return. */
export const UNKNOWN_AUTHORITY: Refusal = {
  pointer: '#/organisation',
  rule: 'known-authority',
  detail: 'must be the short name of an authority that has registered a return',
};

export const DOCUMENT_REQUIRED: Refusal = {
  pointer: '#/document',
  rule: 'document-required',
  detail: 'must give the reference of the court order',
};
