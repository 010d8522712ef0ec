import type { components } from '../../shared/api/schema.js';

export type SupportRequest = components['schemas']['OfferedRequestDto'];

/** Around refusing a request or taking a promise back: it is out of their sight from then on, unless that fails. */
export interface GivingUp {
  readonly onMutate: () => void;
  readonly onError: () => void;
  readonly onSuccess: () => void;
}
