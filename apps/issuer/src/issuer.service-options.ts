import rateLimit from '@fastify/rate-limit';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { forgivenAddress } from '@safeguard/pages';
import type { ServiceOptions } from '@safeguard/platform';
import { IssuerEntryPoint, LIMITER_OPTIONS } from './oidc/issuer-entry-point.service.js';
import type { IssuerConfig } from './issuer.config.js';
import { IssuerModule } from './issuer.module.js';
import { FORM_BYTES } from './page/read-form.js';

const FORMS = ['/sign-in/:uid', '/invitation/:secret', '/recovery'];

async function configure(app: NestFastifyApplication): Promise<void> {
  const fastify = app.getHttpAdapter().getInstance();
  await app.register(rateLimit, LIMITER_OPTIONS);
  app.get(IssuerEntryPoint).register(fastify);
}

/** Returns the service options with which `main.ts` and the tests start the issuer. */
export function issuerOptions(config: IssuerConfig): ServiceOptions {
  return {
    name: 'issuer',
    port: 8085,
    module: IssuerModule.forRoot(config),
    streamedRoutes: FORMS.map((url) => ({ url, contentTypes: ['application/x-www-form-urlencoded'], limitBytes: FORM_BYTES })),
    ...(config.ISSUER_TRUSTED_PROXIES === undefined ? {} : { trustedProxies: config.ISSUER_TRUSTED_PROXIES.split(',') }),
    rewriteUrl: (url) => forgivenAddress(url, ['/invitation/', '/recovery']),
    configure,
  };
}
