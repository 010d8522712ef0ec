import { OrganisationNames, organisationNames } from './organisation-names.config.js';

test('returns the configured organisation names, and rejects a malformed setting at start', () => {
  expect(organisationNames()).toEqual({});
  expect(organisationNames('{"authority-north":"Return Authority North"}')).toEqual({ 'authority-north': 'Return Authority North' });
  for (const wrong of ['authority-north', '[]', 'null', '{"Authority North":"x"}', '{"authority-north":" "}', '{"authority-north":7}'])
    expect(() => organisationNames(wrong)).toThrow(/GATEWAY_ORGANISATION_NAMES/);
});

test('names an organisation by its configured name, or else by its id', () => {
  const names = new OrganisationNames('{"authority-north":"Return Authority North"}');
  expect(names.of('authority-north')).toBe('Return Authority North');
  for (const id of ['authority-south', 'constructor']) expect(names.of(id)).toBe(id);
  expect(new OrganisationNames().of('authority-north')).toBe('authority-north');
});
