import { createReadStream } from 'node:fs';
import { dirname, join } from 'node:path';
import type { INestApplication } from '@nestjs/common';
import { IndicatorImportService } from '../src/country-data/indicator/indicator-import.service.js';
import { ReadingService } from '../src/country-data/indicator/reading.service.js';
import { shippedRulebook } from '../src/rulebook/load-rulebook.js';

/** INFORM Risk 2025 v0.7.0 (European Commission JRC, IASC; CC BY 4.0): fixed figures, unaffected by a new snapshot. */
export async function importInform2025(app: INestApplication): Promise<void> {
  const file = createReadStream(join(dirname(shippedRulebook()), 'test/inform-risk-2025-v070.csv'));
  await app.get(IndicatorImportService).importShipped('analyst-table', await app.get(ReadingService).read('analyst-table', {}, file));
}
