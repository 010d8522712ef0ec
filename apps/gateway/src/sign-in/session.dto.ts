import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ROLES } from '@safeguard/contracts';
import type { Role } from '@safeguard/contracts';

/** Who is signed in with a session, and for how long. */
export class SignedInDto {
  /** `issuer|subject`, by which others give this account access to a file. */
  @ApiProperty() userId!: string;
  @ApiProperty() name!: string;
  @ApiProperty() organisation!: string;
  /** What people call organisations, by their ids; others are called by these. */
  @ApiProperty({ type: 'object', additionalProperties: { type: 'string' } }) organisationNames!: Readonly<Record<string, string>>;
  @ApiProperty({ enum: ROLES, isArray: true }) roles!: readonly Role[];
  /** Id of the issuer at which they signed in. */
  @ApiProperty() issuer!: string;
  /** To be sent as `X-CSRF-Token` with every write of this session. */
  @ApiProperty() csrfToken!: string;
  /** For what a browser keeps of this person until it can be sent, in base64: the first seals, all open. */
  @ApiProperty({ type: [String] }) keepingKeys!: readonly string[];
  /** By which a browser knows what it keeps of this person, also when no key opens it any more. */
  @ApiProperty() keepingMark!: string;
  /** Seconds until the session ends if nothing is done. */
  @ApiProperty() idleSeconds!: number;
  /** Seconds until the session ends in any case. */
  @ApiProperty() absoluteSeconds!: number;
  /** Seconds for which what asks for a recent sign-in is still possible; 0: `/auth/step-up` first. */
  @ApiProperty() freshSeconds!: number;
}

export class SignedOutDto {
  /** Where the issuer's own session can be ended too. */
  @ApiPropertyOptional() endSession?: string;
}
