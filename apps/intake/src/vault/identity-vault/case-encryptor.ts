/** A part of a risk assessment. */
export type AssessmentLabel = `assessment${'' | '-health' | '-disclosures' | '-child'}:${string}`;

/** A part of a frozen decision document. */
export type DecisionLabel = `decision${'' | '-health' | '-disclosures' | '-person'}:${string}`;

/** Identifies an encrypted value and the row that it belongs to. Ciphertext cannot be decrypted under another label. */
export type EncryptionLabel =
  | `person:${string}`
  | `names:${string}`
  | `born:${string}`
  | `numbers:${string}`
  | `tokens:${string}`
  | `label:${string}`
  | `act:${string}`
  | `disclosure:${string}:${string}`
  | `changes:${string}`
  | `draft:${string}`
  | `note:${string}`
  | AssessmentLabel
  | DecisionLabel
  | `mission:${string}`
  | `plan:${string}`
  | `issuer:${string}`
  | `evidence:${string}`
  | `place-of-risk:${string}`
  | `file:${string}`
  | `report:${string}`
  | `copy:${string}`
  | `journey:${string}`
  | `request:${string}`
  | `referral:${string}`;

/** Encrypts the data of one case, with the keys of that case and of its persons. */
export interface CaseEncryptor {
  encrypt(label: EncryptionLabel, value: unknown): Buffer;
}

export const base64 = (bytes: Buffer): string => bytes.toString('base64');
