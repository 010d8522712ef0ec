import { receptionOf } from './receivers.js';
import { receptionTerms } from './reception-terms.js';
import type { FormerBooking } from './reception-terms.js';

const PARTNER = { confirmationId: 'c', partnerId: 'p', organisation: 'ngo-harbour', lead: true, hasAccount: true, phone: null };
const reception = (name: string | null = 'Harbour') => receptionOf([{ ...PARTNER, services: ['SV-01' as const], name }]);
const legs = (change: object = {}, organisation = 'Harbour') => [
  {
    ...{ from: 'VIE', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', carrier: 'XX 1' },
    ...{ departsLocal: '2027-03-01T10:00', departsZone: 'UTC', arrivesLocal: '2027-03-01T12:00', arrivesZone: 'UTC' },
    contact: { name: 'Desk', organisation, phone: '+1 555 0100' },
    ...change,
  },
];
const former = (change: Partial<FormerBooking> = {}) => ({
  ...{ toAccept: [], toAcceptSince: null, legsSince: 1, isPreviousVersion: true, legs: legs() },
  ...change,
});
const moved = former({ toAccept: ['place'], toAcceptSince: 1 });
const uncle = former({ toAccept: ['receiver'], toAcceptSince: 1, legs: legs({}, 'None') });

test.each([
  ['a first booking with the partner', legs(), reception(), undefined, [[], null, 2]],
  ['only the passengers change', legs(), reception(), former(), [[], null, 1]],
  ['another flight to the same place', legs({ carrier: 'XX 2', to: 'TIRANA' }), reception(), former(), [[], null, 2]],
  ['another country', legs({ to: 'Pristina', toCountry: 'XK' }), reception(), former(), [[], null, 2]],
  ['no partner has confirmed', legs(), undefined, undefined, [['receiver'], 2, 2]],
  ['a new name while the directory is silent', legs(), reception(null), undefined, [['receiver'], 2, 2]],
  ['a known name while the directory is silent', legs(), reception(null), former(), [[], null, 1]],
  ['another arrival point', legs({ to: 'Vlora' }), reception(), former(), [['place'], 2, 2]],
  ['unreadable former legs', legs(), reception(), former({ legs: undefined }), [['place'], 2, 2]],
  ['another flight to the new point', legs({ carrier: 'XX 2' }), reception(), moved, [['place'], 1, 2]],
  ['a new journey to the new point', legs(), reception(), { ...moved, isPreviousVersion: false }, [['place'], 2, 2]],
  ['another receiver at the new point', legs({}, 'None'), reception(), moved, [['receiver', 'place'], 2, 2]],
  ['the other receiver at a new point', legs({ to: 'Vlora' }, 'None'), reception(), uncle, [['receiver', 'place'], 2, 2]],
  ['the partner in place of the other receiver', legs(), reception(), uncle, [[], null, 2]],
])('what partners must accept and be told: %s', (_, booked, partners, before, expected) => {
  const { toAccept, toAcceptSince, legsSince } = receptionTerms({ legs: booked, version: 2 }, partners, before);
  expect([toAccept, toAcceptSince, legsSince]).toEqual(expected);
});
