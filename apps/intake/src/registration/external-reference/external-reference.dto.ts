import { ApiProperty } from '@nestjs/swagger';
import { IsString, Length, Matches } from 'class-validator';

export class ExternalReferenceDto {
  /** The authority's filing system that issued the number. */
  @ApiProperty({ maxLength: 64 })
  @Matches(/^[A-Za-z0-9][A-Za-z0-9 ._:/-]{0,63}$/)
  system!: string;

  @ApiProperty({ maxLength: 120 })
  @IsString()
  @Length(1, 120)
  @Matches(/^[^\p{Cc}]+$/u)
  number!: string;
}
