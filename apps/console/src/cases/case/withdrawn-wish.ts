import type { PlannedReturn } from './planned-return.js';

type Known = Pick<PlannedReturn, 'facts' | 'turn' | 'openSafeguards'>;

/**
 * The person withdrew from a voluntary return. The safeguards that this opens are those of a forced return, which nobody has planned,
 * so they are not the next step. A legal bar, a stop or an objection still comes first.
 */
export const isWishWithdrawn = ({ facts, turn, openSafeguards }: Known): boolean =>
  facts['consentStatus'] === 'withdrawn' &&
  ['voluntary', 'assisted-voluntary'].some((basis) => basis === facts['returnBasis']) &&
  turn.about === 'safeguard' &&
  openSafeguards.every(({ bar }) => bar === null);
