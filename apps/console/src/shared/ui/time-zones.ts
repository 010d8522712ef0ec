export const OWN_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;
const ZONES = Intl.supportedValuesOf('timeZone');

/** Returns the time zone options. The browser's own zone is added, because its list may omit it. */
export const zonesWith = (...more: readonly string[]): readonly string[] => [
  '',
  ...[...new Set([OWN_ZONE, ...ZONES, ...more])].filter(Boolean).sort(),
];

/** Returns a country's time zone. Returns an empty string if there are several or none is known, so that the user must choose. */
export function zoneOf(country: unknown): string {
  if (typeof country !== 'string' || !/^[A-Z]{2}$/.test(country)) return '';
  const place: Intl.Locale & { readonly getTimeZones?: () => readonly string[] | undefined } = new Intl.Locale('und', { region: country });
  const [zone = '', ...others] = place.getTimeZones?.() ?? [];
  return others.length === 0 ? zone : '';
}
