import type { PlannedReturn } from './planned-return.js';

type CaseFields = Pick<PlannedReturn, 'facts' | 'turn' | 'openSafeguards'>;

/**
 * Checks whether the person withdrew from a voluntary return. Withdrawing opens the safeguards of a forced return, but no forced return is
 * planned, so they are not the next step. A legal bar, a stop or an objection still takes priority.
 */
export const isVoluntaryReturnWithdrawn = ({ facts, turn, openSafeguards }: CaseFields): boolean =>
  facts['consentStatus'] === 'withdrawn' &&
  ['voluntary', 'assisted-voluntary'].some((basis) => basis === facts['returnBasis']) &&
  turn.about === 'safeguard' &&
  openSafeguards.every(({ bar }) => bar === null);
