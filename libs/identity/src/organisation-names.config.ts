import { ConfigError } from '@safeguard/platform';
import { ORGANISATION_ID } from './oidc-issuer.js';

const MOST_LETTERS = 200;

/** Reads GATEWAY_ORGANISATION_NAMES: what people call the organisations that tokens name by an id. Says what is wrong, not what it holds. */
export function organisationNames(text = '{}'): Readonly<Record<string, string>> {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    throw new ConfigError(['GATEWAY_ORGANISATION_NAMES is no JSON']);
  }
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed))
    throw new ConfigError(['GATEWAY_ORGANISATION_NAMES must be an object of ids and names']);
  const names = Object.entries(parsed);
  const isName = (name: unknown): boolean => typeof name === 'string' && name.trim() !== '' && name.length <= MOST_LETTERS;
  if (!names.every(([id, name]) => ORGANISATION_ID.test(id) && isName(name)))
    throw new ConfigError([`GATEWAY_ORGANISATION_NAMES must name each id of an organisation in up to ${String(MOST_LETTERS)} letters`]);
  return parsed as Readonly<Record<string, string>>;
}
