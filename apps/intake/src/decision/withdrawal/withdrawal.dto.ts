import { ApiProperty } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { IsIn, IsString } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';

export class WithdrawalDto extends ActDto {
  /** Who ended the plan. */
  @ApiProperty({ enum: ['authority', 'person'] })
  @IsIn(['authority', 'person'])
  by!: 'authority' | 'person';

  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;
}
