import { ApiPropertyOptional } from '@nestjs/swagger';
import { CHANNELS, ROLES } from '@safeguard/contracts';
import type { Channel, Role } from '@safeguard/contracts';
import { ChecksOwnDates, IsInstant } from '@safeguard/platform';
import { IsIn, IsOptional, IsString, Length } from 'class-validator';

/** Who can perform an action: a role from docs/concepts/data-protection.md, or the person concerned. */
export const ACTORS = [...ROLES, 'person'] as const;
export type Actor = Role | 'person';

/** The details that every action may carry. The recording account and time come from the request. */
@ChecksOwnDates()
export class ActDto {
  /** When the action happened. The default is now. */
  @ApiPropertyOptional({ format: 'date-time' })
  @IsOptional()
  @IsInstant()
  happenedAt?: string;

  /** The channel through which the action was received. The default is the caller's own account. */
  @ApiPropertyOptional({ enum: CHANNELS })
  @IsOptional()
  @IsIn(CHANNELS)
  channel?: Channel;

  /** Who performed the action, if not the caller, such as a person who spoke by phone or signed on paper. */
  @ApiPropertyOptional({ enum: ACTORS })
  @IsOptional()
  @IsIn(ACTORS)
  whose?: Actor;

  /** On whose behalf the action is recorded. */
  @ApiPropertyOptional({
    example: 'Legal representative, by telephone',
    description: 'Free text of at most 1,000 characters, stored encrypted',
  })
  @IsOptional()
  @IsString()
  @Length(1, 1000)
  onBehalfOf?: string;

  /** Reference of the supporting document in the authority's own file. */
  @ApiPropertyOptional({ maxLength: 200 })
  @IsOptional()
  @IsString()
  @Length(1, 200)
  document?: string;
}
