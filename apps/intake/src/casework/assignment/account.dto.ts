import { ApiProperty } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, Matches } from 'class-validator';

const USER_ID = /^[\x21-\x7e]{1,200}\|[\x21-\x7e]{1,200}$/;

export class AccountLinkDto {
  /** User ids (`issuer|sub`) that belong to one person. */
  @ApiProperty({ type: [String], minItems: 2, maxItems: 10 })
  @IsArray()
  @ArrayMinSize(2)
  @ArrayMaxSize(10)
  @ArrayUnique()
  @Matches(USER_ID, { each: true })
  accounts!: string[];
}

export class ComparisonQuery {
  /** User id (`issuer|sub`). */
  @ApiProperty({ maxLength: 401 }) @Matches(USER_ID) one!: string;
  @ApiProperty({ maxLength: 401 }) @Matches(USER_ID) other!: string;
}

export class ComparisonDto {
  /** As far as issuers and operators have said. */
  @ApiProperty() samePerson!: boolean;
}

export class LinkedAnswerDto {
  @ApiProperty({ format: 'uuid' }) linkId!: string;
  /** Those of the accounts that intake has never seen: not used yet, or mistyped, and then the real one is not linked. */
  @ApiProperty({ type: [String] }) neverSeen!: readonly string[];
}

class AccountLinkView extends LinkedAnswerDto {
  /** User ids (`issuer|sub`). */
  @ApiProperty({ type: [String] }) accounts!: readonly string[];
  @ApiProperty({ type: String, format: 'date-time' }) linkedAt!: Date;
}

export class AccountLinkListDto {
  @ApiProperty({ type: [AccountLinkView] }) links!: readonly AccountLinkView[];
}
