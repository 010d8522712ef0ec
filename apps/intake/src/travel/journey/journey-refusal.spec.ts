import { journeyRefusal } from './journey-refusal.js';
import type { ReviewedPlan, Route } from './route.js';

const route: Route = { countries: ['AT', 'NG'], region: null, firstDay: '2026-05-04', lastDay: '2026-05-04' };
const plan: ReviewedPlan = {
  window: { earliest: '2026-05-03', latest: '2026-05-05' },
  destinationCountry: 'NG',
  destinationRegion: null,
  transitCountries: [],
};

test('a journey may change freely within the reviewed route and window, and otherwise needs a revision first', () => {
  expect(journeyRefusal(route, plan, { state: 'approved' }, ['fit'])).toBeNull();
  expect(journeyRefusal(route, { ...plan, window: null }, { state: 'approved' }, ['fit'])).toBe('outside-window');
  expect(journeyRefusal({ ...route, countries: ['AT', 'LY'] }, plan, { state: 'approved' }, [])).toBe('way-not-reviewed');
});

test('no journey can be booked for an unfit person, or after departure', () => {
  expect(journeyRefusal(route, plan, { state: 'blocked' }, ['fit', 'unfit'])).toBe('unfit-to-travel');
  for (const state of ['departed', 'withdrawn', 'closed', 'refused', 'draft'] as const) {
    expect(journeyRefusal(route, plan, { state }, ['fit'])).toBe('not-before-departure');
  }
});
