import { journeyObstacles } from './journey-obstacles.js';

const route = { countries: ['AT', 'NG'], region: null, firstDay: '2026-05-04', lastDay: '2026-05-04' };
const journey = { departsAt: '2026-05-04T10:00:00.000Z', arrivesAt: '2026-05-04T18:00:00.000Z', route };
const plan = {
  window: { earliest: '2026-05-04', latest: '2026-05-04' },
  destinationCountry: 'NG',
  destinationRegion: null,
  transitCountries: [],
};
const about = (journeys: (typeof journey)[], at: string, reviewed = plan) =>
  journeyObstacles(journeys, reviewed, new Date(at)).flatMap((each) => each.about);

test('T-10: a departure needs a journey on record, and must match its time', () => {
  expect(about([], '2026-05-04T10:00:00Z')).toEqual(['no-journey']);
  expect(about([journey, journey], '2026-05-04T10:00:00Z')).toEqual(['several-journeys']);
  expect(about([journey], '2026-05-04T10:20:00Z')).toEqual([]);
  expect(about([journey], '2026-05-03T21:59:00Z')).toEqual(['not-the-journey-planned']);
  expect(about([journey], '2026-05-04T18:00:00Z')).toEqual(['not-the-journey-planned']);
});

test('a departure is blocked if the journey no longer matches the plan', () => {
  const moved = { ...plan, destinationCountry: 'GH', window: { earliest: '2026-05-03', latest: '2026-05-03' } };
  expect(about([journey], '2026-05-04T10:00:00Z', moved)).toEqual(['way-not-reviewed', 'journey-outside-window']);
});
