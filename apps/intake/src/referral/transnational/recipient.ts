import type { PublicKeys } from './package-keys.js';

/** A foreign focal point, as the operator registered it in `recipients.yaml`. It may send packages too. */
export interface Recipient extends PublicKeys {
  readonly id: string;
  readonly name: string;
  readonly country: string;
  /** Whether it is a State body. */
  readonly authority: boolean;
  /** The URL to which packages are delivered. Without it, they are sent as files. */
  readonly url?: string;
}
