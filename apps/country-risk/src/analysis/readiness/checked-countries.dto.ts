import { ApiProperty } from '@nestjs/swagger';

export class CheckedCountriesView {
  @ApiProperty({ type: [String], example: ['MD'] }) countries!: readonly string[];
}
