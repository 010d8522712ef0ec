import { Draft } from './draft/draft.entity.js';
import { EmergencyAccess } from './emergency-access/emergency-access.entity.js';
import { StoredFile } from './evidence-file/stored-file.entity.js';
import { ExternalReference } from './external-reference/external-reference.entity.js';
import { ApprovalSuspension } from './planned-return/approval-suspension.entity.js';
import { SuspensionOrderEnd } from './suspension/suspension-order-end.entity.js';
import { SuspensionOrder } from './suspension/suspension-order.entity.js';
import { SavedFilter } from './worklist/saved-filter.entity.js';

/** Every entity of the intake database. Use them through `tx.getRepository`, so that row-level security applies. */
export const ENTITIES = [
  ApprovalSuspension,
  Draft,
  EmergencyAccess,
  ExternalReference,
  SavedFilter,
  StoredFile,
  SuspensionOrder,
  SuspensionOrderEnd,
];
