import { ApiProperty } from '@nestjs/swagger';

class ServingPartnerDto {
  @ApiProperty() name!: string;
  @ApiProperty({ isArray: true, type: String, description: 'Empty: the whole country' }) regions!: readonly string[];
}
export class ServingPartnerListDto {
  @ApiProperty({ isArray: true, type: ServingPartnerDto, description: 'By name; at most 200' }) items!: readonly ServingPartnerDto[];
}
