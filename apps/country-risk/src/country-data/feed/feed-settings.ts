import type { FetchRule, SourceDescription } from '../indicator/source/source-description.js';
import { UK_NOTES_FEED } from './uk-notes/uk-notes.js';

/** A feed of reports has no edition or period, which only figures need. */
type FeedSource = Pick<SourceDescription, 'source' | 'title' | 'fetch'> & Partial<Pick<SourceDescription, 'edition' | 'period'>>;

/** A source that can be fetched, with the operator's settings applied. */
export interface Feed {
  readonly source: FeedSource;
  readonly rule: FetchRule;
  readonly enabled: boolean;
  readonly url: string;
  readonly token: string | null;
}

export interface FeedSettings {
  readonly COUNTRY_RISK_DEMONSTRATION?: string;
  readonly COUNTRY_RISK_FEEDS: string;
  readonly COUNTRY_RISK_FEED_URLS: string;
  readonly COUNTRY_RISK_FEED_TOKENS: string;
}

function refuseUnknown(setting: string, names: readonly string[], known: readonly string[]): void {
  if (names.some((name) => !known.includes(name))) throw new Error(`${setting} names an unknown feed. The feeds are ${known.join(', ')}.`);
}

/** Reads a setting that maps each source to a text. Errors never quote a value, because it may be a secret. */
function textsBySource(
  settings: FeedSettings,
  setting: `COUNTRY_RISK_FEED_${'URLS' | 'TOKENS'}`,
  known: readonly string[],
): ReadonlyMap<string, string> {
  const entries = Object.entries(JSON.parse(settings[setting]) as Record<string, unknown>);
  const texts = new Map(entries.flatMap(([name, text]) => (typeof text === 'string' && text !== '' ? [[name, text] as const] : [])));
  if (texts.size < entries.length) throw new Error(`${setting} must be a JSON object with a non-empty string for each feed.`);
  refuseUnknown(setting, [...texts.keys()], known);
  return texts;
}

function isFetchable(address: string): boolean {
  if (!URL.canParse(address)) return false;
  const { protocol, username, password } = new URL(address);
  return ['http:', 'https:'].includes(protocol) && username === '' && password === '';
}

function enabledNames(settings: FeedSettings, known: readonly string[], usable: readonly string[]): readonly string[] {
  const setting = settings.COUNTRY_RISK_FEEDS;
  if (setting === 'auto') return settings.COUNTRY_RISK_DEMONSTRATION === 'true' ? [] : usable;
  if (setting === 'true') return known;
  if (setting === 'false') return [];
  const names = setting.split(',').map((name) => name.trim());
  refuseUnknown('COUNTRY_RISK_FEEDS is not true, false or auto, and', names, known);
  return names;
}

/** Returns every feed, the most frequent first. Throws on an invalid setting, which stops the service from starting. */
export function configuredFeeds(sources: readonly FeedSource[], settings: FeedSettings): Feed[] {
  const all: FeedSource[] = [...sources, UK_NOTES_FEED];
  const described = all.flatMap((source) => (source.fetch === undefined ? [] : [{ source, rule: source.fetch }]));
  const known = described.map(({ source }) => source.source);
  const urls = textsBySource(settings, 'COUNTRY_RISK_FEED_URLS', known);
  const tokens = textsBySource(settings, 'COUNTRY_RISK_FEED_TOKENS', known);
  const usable = described.filter(({ source, rule }) => rule.tokenParameter === undefined || tokens.has(source.source));
  const enabled = enabledNames(
    settings,
    known,
    usable.map(({ source }) => source.source),
  );
  return described
    .map(({ source, rule }) => {
      const name = source.source;
      const url = urls.get(name) ?? rule.url;
      if (!isFetchable(url))
        throw new Error(`COUNTRY_RISK_FEED_URLS: ${name} needs an http or https address without user name or password.`);
      return { source, rule, enabled: enabled.includes(name), url, token: tokens.get(name) ?? null };
    })
    .sort((a, b) => a.rule.everyMinutes - b.rule.everyMinutes);
}
