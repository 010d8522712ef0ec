import { RabbitMqServer } from '@safeguard/messaging';
import type { ServiceOptions } from '@safeguard/platform';
import type { CountryRiskConfig } from './country-risk.config.js';
import { CountryRiskModule } from './country-risk.module.js';
import { IMPORT_LIMIT_BYTES, IMPORT_TYPES } from './indicator/import-format.js';
import { UPLOAD_LIMIT_BYTES } from './publisher/publisher-upload.dto.js';

/** country-risk as a service; `main.ts` and the tests start it from here. */
export function countryRiskOptions(config: CountryRiskConfig): ServiceOptions {
  return {
    name: 'country-risk',
    port: 8082,
    module: CountryRiskModule.forRoot(config),
    streamedRoutes: [
      { url: '/api/indicator-imports', contentTypes: IMPORT_TYPES, limitBytes: IMPORT_LIMIT_BYTES },
      { url: '/api/publishers/uploads', contentTypes: IMPORT_TYPES, limitBytes: UPLOAD_LIMIT_BYTES },
    ],
    strategy: (app) => ({ strategy: app.get(RabbitMqServer) }),
  };
}
