import { CountryRiskConfig } from '../../country-risk.config.js';
import { loadSources } from '../indicator/source/load-sources.js';
import { configuredFeeds } from './feed-settings.js';

const feedsWith = (settings: object) =>
  configuredFeeds([...loadSources().byName.values()], Object.assign(new CountryRiskConfig(), settings));
const enabledBy = (settings: object) => feedsWith(settings).flatMap(({ source, enabled }) => (enabled ? [source.source] : []));

test('feeds are off by default, and one setting turns on all feeds or a selection', () => {
  expect(enabledBy({})).toEqual([]);
  expect(enabledBy({ COUNTRY_RISK_FEEDS: 'wgi, gdacs' })).toEqual(['gdacs', 'wgi']);
  expect(enabledBy({ COUNTRY_RISK_FEEDS: 'true' }).join(' ')).toBe(
    'gdacs reliefweb travel-ca travel-us travel-uk unhcr-figures wgi uk-country-notes',
  );
});

test.each([
  ['COUNTRY_RISK_FEEDS', 'yes', 'not true, false or auto'],
  ['COUNTRY_RISK_FEED_URLS', '{"gdcas":"http://127.0.0.1/rss"}', 'The feeds are gdacs'],
  ['COUNTRY_RISK_FEED_URLS', '{"gdacs":"rss.xml"}', 'http or https address'],
  ['COUNTRY_RISK_FEED_URLS', '{"gdacs":"http://user:secret@127.0.0.1/rss"}', 'without user name or password'],
  ['COUNTRY_RISK_FEED_TOKENS', '{"reliefweb":7}', 'non-empty string'],
])('%s=%s fails at startup and names the setting', (name, value, advice) => {
  expect(() => feedsWith({ [name]: value })).toThrow(new RegExp(`^${name}.*${advice}`));
});

test('the auto setting enables every feed whose token is set or not needed, except in a demonstration', () => {
  const auto = { COUNTRY_RISK_FEEDS: 'auto' };
  expect(enabledBy(auto).join(' ')).toBe('gdacs travel-ca travel-us travel-uk unhcr-figures wgi uk-country-notes');
  expect(enabledBy({ ...auto, COUNTRY_RISK_FEED_TOKENS: '{"reliefweb":"name"}' })).toContain('reliefweb');
  expect(enabledBy({ ...auto, COUNTRY_RISK_DEMONSTRATION: 'true' })).toEqual([]);
});
