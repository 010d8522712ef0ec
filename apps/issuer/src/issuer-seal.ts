import { Seal } from '@safeguard/platform';
import type { IssuerConfig } from './issuer.config.js';

export const sealOf = ({ ISSUER_KEY_FILE: file }: Pick<IssuerConfig, 'ISSUER_KEY_FILE'>): Seal =>
  new Seal({ file, variable: 'ISSUER_KEY_FILE', context: 'safeguard:issuer' });
