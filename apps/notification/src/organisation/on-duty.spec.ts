import { DutyRoster } from './on-duty.service.js';

test('an alert for one invited identifier does not notify any organisation’s duty contact', () => {
  const contact = { role: 'identifier', position: 1, channel: 'email', language: 'en', timeZone: 'UTC' } as const;
  const roster = new DutyRoster(
    ['authority-north', 'nrm-office'].map((organisation) => ({ ...contact, organisation, address: `duty@${organisation}.example` })),
  );
  const audience = [
    { role: 'identifier', organisation: 'authority-north' },
    { role: 'identifier', account: '0123456789abcdef' },
  ];
  expect(roster.all(audience).map(({ address }) => address)).toEqual(['duty@authority-north.example']);
});
