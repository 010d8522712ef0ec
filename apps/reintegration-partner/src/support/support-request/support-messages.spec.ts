import { partnerAudience, attentionRaised } from './support-messages.js';

test('an alert for a dozen partners without an account lists each partner, and lists the liaisons only once', () => {
  const audience = Array.from({ length: 12 }, (_, index) =>
    partnerAudience({ organisation: `ngo-${String(index)}`, byLiaison: true }),
  ).flat();
  const loss = { code: 'AL-10', severity: 'high', dedupeKey: 'AL-10:a', caseRef: null, country: null, audience, reasons: [] } as const;
  expect(attentionRaised(loss, new Date(0)).audience).toHaveLength(13);
});
