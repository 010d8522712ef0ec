import type { PublicKeys } from './package-keys.js';

/** A foreign focal point, as the operator registered it in `recipients.yaml`. It may send packages too. */
export interface Recipient extends PublicKeys {
  readonly id: string;
  readonly name: string;
  readonly country: string;
  /** A State body. */
  readonly authority: boolean;
  /** Where packages are delivered. Without it, they go by file. */
  readonly url?: string;
}
