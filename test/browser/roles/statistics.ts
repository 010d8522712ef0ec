import { readFileSync } from 'node:fs';
import { inFullRun } from '@safeguard/testing';
import { closeQuarter } from '../past.js';
import type { Scene } from './support.js';

export function statisticsJourneys(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  inFullRun('a monitor exports statistics with small counts suppressed', async () => {
    await closeQuarter(consoles.mesh);
    const page = await consoles.at('mona.monitor', '/statistics');
    const save = page.getByRole('button', { name: 'Download as CSV: Outcomes of returns' });
    const [file] = await Promise.all([page.waitForEvent('download'), save.click()]);
    const rows = readFileSync(await file.path(), 'utf8')
      .trim()
      .split('\r\n');
    expect(rows.filter((row) => row.endsWith(',suppressed'))).toHaveLength(1);
    expect(rows).toHaveLength(6);
    for (const name of [/^\D+ 211$/, /^Within 30 days 190$/, /^Within a week 31$/]) await page.getByRole('row', { name }).waitFor();
    const albania = page.getByRole('row', { name: /^Albania/ });
    await albania.getByText('71 of 84').waitFor();
    expect(await albania.locator('.mantine-Progress-root').count()).toBe(4);
    const after = page.getByRole('button', { name: 'Download as CSV: Post-return outcomes' });
    const [destinations] = await Promise.all([page.waitForEvent('download'), after.click()]);
    expect(readFileSync(await destinations.path(), 'utf8')).toContain('Albania,71 of 84,52 of 60,75 of 90,9 of 90');
  });
}
