import { DutyRoster } from './on-duty.service.js';

test('what is for one identifier who was let in calls no organisation’s contact', () => {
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
