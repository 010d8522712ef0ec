import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsOptional } from 'class-validator';
import { ENCODINGS } from './encodings.js';

export class EncodingQuery {
  @ApiPropertyOptional({ enum: ENCODINGS, description: 'The encoding of a text file that is not UTF-8. A byte order mark overrides it' })
  @IsOptional()
  @IsIn(ENCODINGS)
  encoding?: string;
}
