import type { SupportNeed } from '../need/support-need.js';
import { servicesAbroad } from './need-from-now.js';

test.each([
  ['SV-03', '2027-03-01', true],
  ['SV-03', null, false],
  ['SV-26', '2027-03-01', false],
] as const)('%s, which only a lapsed paper or answer requires, of somebody removed on %s is sought: %s', (code, leftOn, isSought) => {
  const need = { services: [], leftOn } as unknown as SupportNeed;
  const [service] = servicesAbroad([{ code, reasons: [] }], [], { need, confirmations: [] }, '2027-03-02');
  expect(service).toEqual({ code, reasons: [], ...(isSought ? {} : { byExpiry: true }) });
});
