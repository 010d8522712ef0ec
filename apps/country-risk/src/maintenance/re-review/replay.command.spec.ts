import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { onRecord, RunningService, TODAY } from '../../../test/running-service.js';

const REPOSITORY = fileURLToPath(new URL('../../../../../', import.meta.url));
const run = promisify(execFile);
const CASES = process.env['TEST_FULL'] === '1' ? 120 : 45;
const NPM = ['npm', 'run', '-s', 'reviews', '--'];
/** The command that the npm script runs after the build. */
const BUILT = [process.execPath, 'dist/apps/country-risk/src/maintenance/re-review/replay.command.js'];

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start();
});
afterAll(() => service.stop());

/** Runs the command in its own process, as an operator does. */
async function replay(env: Record<string, string>, [program = '', ...before] = BUILT): Promise<{ code: number; out: string }> {
  const options = { cwd: REPOSITORY, env: { ...process.env, NODE_OPTIONS: '', DATABASE_URL: service.databaseUrl, ...env } };
  const ended = await run(program, [...before, 'replay', '--all'], options).catch((error: unknown) => error);
  const { stdout, code } = ended as { stdout: string; code?: number };
  return { code: code ?? 0, out: stdout };
}

test('every stored review replays to the same bytes from another process, in other time zones and other locales', async () => {
  const facts = (index: number) => ({
    threatsReceived: index % 3 === 0 ? 'yes' : 'unknown',
    yearsAway: index % 9,
    ...(index % 5 === 0 ? { pregnancy: 'early' } : {}),
  });
  // The times are close to midnight, so that they fall on another day in other time zones.
  const at = (index: number) => `${TODAY}T${index % 2 === 0 ? '00:10' : '23:50'}:00.000Z`;
  const messages = Array.from({ length: CASES }, (_, index) =>
    onRecord({ recordedAt: at(index), destinationRegion: index % 2 === 0 ? 'GE-TB' : null }, facts(index)),
  );
  await service.submit(messages);
  await service.enter('/api/country-events', {
    country: 'GE',
    region: 'GE-TB',
    flag: 'crisisEvent',
    value: 'yes',
    source: 'invented',
    from: TODAY,
  });
  await service.drain();
  const [stored] = await service.rows<{ n: number }>('SELECT count(*)::int AS n FROM risk_review');
  expect(stored!.n).toBeGreaterThan(CASES);
  for (const env of [
    { TZ: 'Pacific/Kiritimati', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' },
    { TZ: 'America/Los_Angeles', LANG: 'ar_EG.UTF-8', LC_ALL: 'ar_EG.UTF-8' },
  ]) {
    const { code, out } = await replay(env);
    expect(out).toMatch(
      new RegExp(`^${String(stored!.n)} reviews replayed, ${String(stored!.n)} to the same bytes, 0 not; [1-9][0-9]*/s$`, 'm'),
    );
    expect(code).toBe(0);
  }
});

test('the command names reviews that were changed or have lost their input, and fails', async () => {
  const [changed, lost] = await service.rows<{ review_id: string; case_ref: string }>(
    'SELECT DISTINCT ON (case_ref) review_id, case_ref FROM risk_review ORDER BY case_ref LIMIT 2',
  );
  const before = await service.rows<{ review_id: string }>('SELECT review_id FROM risk_review WHERE case_ref = ANY ($1)', [
    [changed!.case_ref, lost!.case_ref],
  ]);
  await service.rows(`UPDATE review_input SET input = replace(input, '"detained":"no"', '"detained":"yes"') WHERE case_ref = $1`, [
    changed!.case_ref,
  ]);
  await service.rows('DELETE FROM review_input WHERE case_ref = $1', [lost!.case_ref]);
  const { code, out } = await replay({}, NPM);
  expect(code).toBe(1);
  expect(
    out
      .match(/^[0-9a-f-]{36} comes out otherwise$/gm)
      ?.map((line) => line.slice(0, 36))
      .sort(),
  ).toEqual(before.map(({ review_id }) => review_id).sort());
});
