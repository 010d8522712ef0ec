import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { IndicatorImportService } from '../src/country-data/indicator/indicator-import.service.js';

/** Applies the values that wait for a second analyst, for tests that are about the figures and not about who may approve them. */
export async function applyWaiting(app: NestFastifyApplication, { waitingImportId }: { waitingImportId: string | null }) {
  if (waitingImportId === null) return undefined;
  return app.get(Transactions).run(SYSTEM, (tx) => app.get(IndicatorImportService).applyIn(tx, SYSTEM, waitingImportId));
}
