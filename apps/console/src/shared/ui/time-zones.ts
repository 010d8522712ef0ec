export const OWN_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;
const ZONES = Intl.supportedValuesOf('timeZone');

/** To choose from; a browser may know more zones than it lists, and be in one of them. */
export const zonesWith = (...more: readonly string[]): readonly string[] => [
  '',
  ...[...new Set([OWN_ZONE, ...ZONES, ...more])].filter(Boolean).sort(),
];

/** The time zone of a country; empty, and so to be chosen, where it has several or the browser does not know them. */
export function zoneOf(country: unknown): string {
  if (typeof country !== 'string' || !/^[A-Z]{2}$/.test(country)) return '';
  const place: Intl.Locale & { readonly getTimeZones?: () => readonly string[] | undefined } = new Intl.Locale('und', { region: country });
  const [zone = '', ...others] = place.getTimeZones?.() ?? [];
  return others.length === 0 ? zone : '';
}
