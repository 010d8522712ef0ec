import { damagesOf } from '../../../test/damages.js';
import { RunningService } from '../../../test/running-service.js';
import { csvOf, SAMPLE_TABLES } from '../../../test/sample-files.js';
import type { SampleTable } from '../../../test/sample-files.js';

let service: RunningService;
const send = ({ source, given }: Pick<SampleTable, 'source' | 'given'>, file: Buffer) =>
  service.sendFile(new URLSearchParams({ source, ...given }).toString(), file, 'application/octet-stream');

beforeAll(async () => {
  service = await RunningService.start();
  // Refugee figures are per inhabitant, and the population comes from another publisher.
  const inhabitants = SAMPLE_TABLES.find(({ source }) => source === 'undp-hdr')!;
  const { body } = await send(inhabitants, Buffer.from(csvOf(inhabitants.header, inhabitants.rows)));
  expect((await service.enter(`/api/indicator-imports/${(body as { importId: string }).importId}/application`, {})).status).toBe(200);
});
afterAll(() => service.stop());

const storedCounts = (): Promise<object[]> =>
  service.rows(`SELECT (SELECT count(*) FROM indicator_value) AS "values", (SELECT count(*) FROM flag_entry) AS flags,
    (SELECT sum(version) FROM country_profile) AS versions, (SELECT count(*) FROM indicator_import) AS imports`);

test.each(SAMPLE_TABLES.map((sample) => [sample.source, sample] as const))(
  '%s: previews the table, and rejects damaged ones over HTTP with row and column, changing nothing',
  async (_, sample) => {
    const good = await send(sample, Buffer.from(csvOf(sample.header, sample.rows)));
    expect({ status: good.status, text: good.text }).toMatchObject({ status: 201 });
    const before = await storedCounts();
    const wrong: string[] = [];
    for (const { title, bytes, names } of damagesOf(sample)) {
      const { status, body } = await send(sample, bytes());
      const { type, errors = [] } = body as { type?: string; errors?: { pointer: string }[] };
      const row = names?.row === undefined ? '' : `row ${String(names.row)}`;
      const isNamed = errors.some(({ pointer }) => new RegExp(`${row}(?!\\d)`).test(pointer) && pointer.includes(names?.column ?? ''));
      if (status !== 422 || type !== '/problems/import-refused' || !isNamed)
        wrong.push(`${title}: ${String(status)} ${JSON.stringify(body).slice(0, 200)}`);
    }
    expect(wrong).toEqual([]);
    expect(await storedCounts()).toEqual(before);
  },
);
