import { IsBoolean, IsOptional, IsString, IsUUID, Length, Matches } from 'class-validator';
import { CaseMessage } from './message.js';

/** A partner warns that the person would not be safe after the return (docs/concepts/support.md#warnings). */
export class PartnerWarned extends CaseMessage {
  static readonly type: string = 'support.warned';
  @IsUUID() warningId!: string;
  @IsUUID() caseRef!: string;
  @IsString() @Length(1, 500) partnerName!: string;
  /** What the partner knows, as a JWE for the key in `WarningKeyAnswer`. Only intake can decrypt it, and only until the case is erased. */
  @IsOptional() @Matches(/^[\w.-]+$/) @Length(1, 40_000) encryptedStatement?: string;
  /** The partner wrote a statement, but intake did not send a key in time. */
  @IsBoolean() statementLost!: boolean;
}

/** Asks for the public key with which to encrypt the statement of one warning. */
export class WarningKeyQuestion extends CaseMessage {
  static readonly type: string = 'warning.key';
  @IsUUID() warningId!: string;
  @IsUUID() caseRef!: string;
}

export class WarningKeyAnswer {
  /** An X25519 public key in base64url. */
  @Matches(/^[\w-]{43}$/) publicKey!: string;
}
