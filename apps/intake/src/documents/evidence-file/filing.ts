import type { FileKind } from './file-kind.js';

/** A case that a document may be put on, as far as the caller sees it. */
export interface FileTarget {
  readonly returnId: string;
  readonly caseRef: string;
  readonly isDraft: boolean;
  readonly isOver: boolean;
  readonly isOwn: boolean;
  /** Roles in which the caller was invited to it. */
  readonly invitedAs: readonly string[];
}

/** Puts a document on one case, behind these records of it. */
export interface Filing {
  readonly returnId: string;
  readonly actId: string;
  /** Key and name of the file, sealed with the key of the case; base64. */
  readonly sealed: string;
  /** It is a health report, and goes before the rest of the file. */
  readonly isReport: boolean;
  readonly evidenceIds: readonly string[];
}

export interface FiledBy {
  readonly whose: string;
  readonly userId: string;
  readonly organisation: string;
  readonly channel: string;
}

export interface FiledFile {
  readonly fileId: string;
  readonly state: 'clean' | 'not-scanned' | 'erased';
  readonly kind: FileKind;
  readonly bytes: number;
  readonly filedAt: Date;
  readonly evidenceIds: readonly string[];
  /** null for whoever may not open it. */
  readonly sealed: Buffer | null;
  /** Sealed with the key of health reports. */
  readonly isApart: boolean;
}

export interface FileView {
  readonly fileId: string;
  readonly state: FiledFile['state'];
  readonly kind: FileKind;
  readonly bytes: number;
  readonly filedAt: string;
  /** Records that it stands behind. */
  readonly evidenceIds: readonly string[];
  /** null for whoever may not open it. */
  readonly name: string | null;
  /** The key that it was filed under is lost. */
  readonly unreadable?: true;
}

export interface FilePage {
  readonly items: readonly FileView[];
  /** null: there are no more. */
  readonly next: string | null;
}

/** Where the key of a file belongs among what is sealed of a case. */
export const placeOf = (fileId: string, isApart: boolean): `file:${string}` | `report:${string}` =>
  isApart ? `report:${fileId}` : `file:${fileId}`;
