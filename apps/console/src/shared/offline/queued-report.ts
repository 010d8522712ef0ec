import type { components } from '../api/schema.js';

/**
 * A message that must arrive even over an unreliable network: a concern, an arrival, a follow-up report, a confirmation or a monitor's
 * observation.
 */
export type QueuedMessage =
  /**
   * `requestId` identifies the amendment that the partner read. The server rejects the confirmation if the request has changed materially
   * since.
   */
  | {
      readonly to: 'confirmation';
      readonly id: string;
      readonly requestId: string;
      readonly body: components['schemas']['ConfirmationDto'];
    }
  | { readonly to: 'concern'; readonly id: string; readonly body: components['schemas']['ConcernDto'] }
  | { readonly to: 'follow-up'; readonly id: string; readonly body: components['schemas']['FollowUpReportDto'] }
  /** `id` is `<mission>/<observation>`. */
  | { readonly to: 'observation'; readonly id: string; readonly body: components['schemas']['NewObservationDto'] }
  | { readonly to: 'arrival'; readonly id: string; readonly body: components['schemas']['ArrivalDto'] };

/**
 * Identifies a confirmation by request number and partner. The number survives amendments, and a liaison may confirm one request for
 * several partners.
 */
export const confirmationIdOf = ({ number, partnerId }: { readonly number: string; readonly partnerId: string }): string =>
  `${number}/${partnerId}`;

export const missionOf = ({ id }: Pick<QueuedMessage, 'id'>): string => id.split('/')[0] ?? '';

/**
 * Checks whether a message reports danger. "Not met" and "not reached" do not count, because they no longer apply once the person turns up.
 */
export function reportsDanger({ to, body }: QueuedMessage): boolean {
  if (to === 'confirmation') return false;
  if (to === 'observation') return body.finding === 'serious';
  if (to === 'follow-up' && body.action === 'protection-transfer') return true;
  if (to === 'follow-up') return body.contact !== 'not-reached' && (body.safety !== 'safe' || body.retrafficking !== 'none');
  return to === 'concern' || body.condition === 'concern' || (body.condition === 'safe' && body.handoverAccepted === false);
}
