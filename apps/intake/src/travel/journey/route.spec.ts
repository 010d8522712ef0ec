import { isAtRisk } from '../../case/clearance/unplanned-stop.js';
import { routeRefusals } from './route.js';
import type { ReviewedPlan, Route } from './route.js';

const route: Route = { countries: ['AT', 'AT', 'TR', 'NG', 'NG'], region: 'NG-ED', firstDay: '2026-05-04', lastDay: '2026-05-05' };
const plan: ReviewedPlan = {
  window: { earliest: '2026-05-04', latest: '2026-05-05' },
  destinationCountry: 'NG',
  destinationRegion: 'NG-ED',
  transitCountries: ['TR'],
};

test.each<[string, Partial<Route>, Partial<ReviewedPlan>, string[]]>([
  ['on the reviewed way, on the planned days', {}, {}, []],
  ['to any region where none was reviewed', { region: null }, { destinationRegion: null }, []],
  ['to another country', { countries: ['AT', 'LY'] }, {}, ['way-not-reviewed']],
  ['to another region', { region: 'NG-LA' }, {}, ['way-not-reviewed']],
  ['to a region that nobody named', { region: null }, {}, ['way-not-reviewed']],
  ['through a country at which nobody looked', { countries: ['AT', 'LY', 'NG'] }, {}, ['way-not-reviewed']],
  ['nowhere', { countries: ['NG'] }, {}, ['way-not-reviewed']],
  ['to a destination that is not known', {}, { destinationCountry: null }, ['way-not-reviewed']],
  ['on a night flight that lands after the last day', {}, { window: { earliest: '2026-05-04', latest: '2026-05-04' } }, ['outside-window']],
  ['before the first day', {}, { window: { earliest: '2026-05-05', latest: '2026-05-06' } }, ['outside-window']],
  ['on days that nobody planned', {}, { window: null }, ['outside-window']],
])('a journey %s', (_, way, reviewed, refusals) => {
  expect(routeRefusals({ ...route, ...way }, { ...plan, ...reviewed })).toEqual(refusals);
});

test('a journey without a recorded route is refused', () => {
  expect(routeRefusals(null, plan)).toEqual(['way-not-reviewed', 'outside-window']);
});

test.each([
  ['BD-13', 'BD-C', true],
  ['BD-C', 'BD-13', true],
  ['XK', 'RS-27', true],
  ['TR', 'NG-ED', false],
])('a stop in %s may lie in %s: %s', (stop, place, may) => {
  expect(isAtRisk({ stop, place })).toBe(may);
});
