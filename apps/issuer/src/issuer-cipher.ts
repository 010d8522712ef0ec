import { KeyFileCipher } from '@safeguard/platform';
import type { IssuerConfig } from './issuer.config.js';

export const cipherOf = ({ ISSUER_KEY_FILE: file }: Pick<IssuerConfig, 'ISSUER_KEY_FILE'>): KeyFileCipher =>
  new KeyFileCipher({ file, variable: 'ISSUER_KEY_FILE', context: 'safeguard:issuer' });
