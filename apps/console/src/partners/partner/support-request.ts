import type { components } from '../../shared/api/schema.js';

export type SupportRequest = components['schemas']['OfferedRequestDto'];

/** Callbacks for declining a request or withdrawing a confirmation. If the action succeeds, the partner can no longer see the request. */
export interface DeclineCallbacks {
  readonly onMutate: () => void;
  readonly onError: () => void;
  readonly onSuccess: () => void;
}
