import type { SupportNeed } from '../need/support-need.js';
import { servicesAbroad } from './need-from-now.js';

test('a shelter that only an expired paper requires is sought for somebody who was removed, and for nobody else', () => {
  const shelter = { code: 'SV-03', reasons: [] } as const;
  const after = (leftOn: string | null) =>
    servicesAbroad([shelter], [], { need: { services: [], leftOn } as unknown as SupportNeed, confirmations: [] }, '2027-03-02');
  expect([after('2027-03-01'), after(null)]).toEqual([[shelter], [{ ...shelter, byExpiry: true }]]);
});
