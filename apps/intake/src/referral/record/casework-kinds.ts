import type { FileSecret } from '../../vault/identity-vault/encrypted-values.js';
import { CASEWORKERS } from './record-kind.js';
import type { KindsOf } from './record-kind.js';

/** Notes and documents are working material. They change no status, raise no alert and never reach a return. */
export interface CaseworkRecords {
  note: { facts: { readonly noteKind: string; readonly happenedOn: string }; content: { readonly text: string } };
  /** An uploaded file. Its bytes are in the file store, encrypted with the key in `secret`. */
  document: {
    facts: { readonly fileId: string; readonly mediaType: string; readonly bytes: number; readonly isScanned: boolean };
    content: Pick<FileSecret, 'name'> & { readonly secret?: Pick<FileSecret, 'key'> & { readonly mark: string } };
  };
}

export const CASEWORK_KINDS: KindsOf<CaseworkRecords> = {
  note: { addedBy: CASEWORKERS, readers: [], authorReads: true, isInternal: true },
  // A counsellor may not open files that other users added. The same rule applies on a return.
  document: { addedBy: CASEWORKERS, readers: ['identifier', 'representative', 'guardian'], authorReads: true },
};
