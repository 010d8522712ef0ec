const COURT = { body: 'Administrative Court of Exampleton', address: '4 Court Square\n1000 Exampleton' };
const APPEAL =
  'You may appeal against this decision within one month of being notified of it. ' +
  `Write to the ${COURT.body}, ${COURT.address.replace('\n', ', ')}.`;

/** The letterhead and remedies texts of the demonstration's authority. The addresses and the law are invented. */
export const INVENTED_DECISION_TEXTS = {
  letterhead: {
    name: 'Return Authority North',
    address: '12 Harbour Street\n1000 Exampleton',
    contact: '+1 555 0100, returns@north.example',
  },
  forced: {
    appeal: 'You may appeal against this decision in writing, within two weeks of being notified of it. Free legal aid is available.',
    suspension: 'An appeal does not by itself suspend your removal.',
    urgentRelief: 'You may ask the court at any time to suspend your removal. You will not be removed until it has ruled on that request.',
    ...COURT,
  },
  voluntary: `You may withdraw your consent at any time before you leave. ${APPEAL}`,
  refusal: APPEAL,
};
