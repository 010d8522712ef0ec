import { readAs, refusalOf } from '../../../../test/read-source.js';
import { regionNamed } from './places.js';
import { regionNames } from './region-names.loader.js';

describe('no figure is kept for Kosovo as a region of Serbia', () => {
  test('an event that a publisher places in Kosovo under Serbia is treated as unlocated and counts in every region', async () => {
    const file = 'id,year,country,country_id,adm_1,where_prec,best\n1,2024,Serbia,340,Kosovo-Metohija,1,7\n';
    const { values } = await readAs('ucdp-events', Buffer.from(file), { edition: 'invented' });
    const deaths = new Map(values.filter(({ indicator }) => indicator === 'ucdp-deaths').map(({ region, value }) => [region, value]));
    expect([deaths.get(null), deaths.get('RS-VO'), deaths.get('RS-KM')]).toEqual([7, 7, undefined]);
  });

  test('a description cannot name Kosovo as a region of Serbia', () => {
    expect(regionNamed('Kosovo', 'RS', { column: 'region', names: { Kosovo: 'RS-KM' } }, regionNames())).toBeUndefined();
  });

  test.each(['RS-KM', 'RS-28'])("rejects an analyst's table with %s, and says where the figure belongs", async (region) => {
    const header = 'country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source';
    const file = `${header}\nRS,${region},ucdp-deaths,7,Invented,1,2025,2025-12-31,CC0,https://example.org\n`;
    expect(await refusalOf(readAs('analyst-table', Buffer.from(file)))).toEqual([
      { pointer: 'row 2, region', rule: 'region', detail: expect.stringContaining('the country XK') },
    ]);
  });
});
