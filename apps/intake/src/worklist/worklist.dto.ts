import { ApiProperty, PickType } from '@nestjs/swagger';
import { RETURN_STATES } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';
import { Text } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { IsDefined, Matches, ValidateNested } from 'class-validator';
import { ListQuery } from '../registration/create/planned-return.dto.js';

/** The filters of a list of returns. The search text is excluded, because it may be a name. */
export class ReturnFilterDto extends PickType(ListQuery, [
  'state',
  'awaitsSecondSignature',
  'country',
  'returnBasis',
  'procedure',
  'hasChild',
  'isOpen',
  'responsible',
  'team',
  'travelFrom',
  'travelUntil',
] as const) {}

export class SavedFilterDto {
  /** Saving under an existing name replaces that filter. */
  @Text(60)
  @Matches(/^[^\p{Cc}]+$/u)
  name!: string;

  @ApiProperty({ type: ReturnFilterDto })
  @IsDefined()
  @ValidateNested()
  @Type(() => ReturnFilterDto)
  filter!: ReturnFilterDto;
}

export class SavedFilterView {
  @ApiProperty({ format: 'uuid' }) savedFilterId!: string;
  @ApiProperty() name!: string;
  @ApiProperty({ type: ReturnFilterDto }) filter!: ReturnFilterDto;
}

export class SavedFiltersView {
  @ApiProperty({ type: [SavedFilterView] }) items!: readonly SavedFilterView[];
}

/** The filters for counting, the same as for listing. */
export class CountsQuery extends PickType(ListQuery, [
  'country',
  'returnBasis',
  'procedure',
  'hasChild',
  'responsible',
  'team',
  'travelFrom',
  'travelUntil',
] as const) {}

export class StateCountView {
  @ApiProperty({ enum: RETURN_STATES, enumName: 'ReturnState' }) state!: ReturnState;
  @ApiProperty() count!: number;
  /** Counting stopped at its limit, so there may be more. With a filter this can be true although `count` is 0. */
  @ApiProperty() atLeast!: boolean;
}

export class CountsView {
  @ApiProperty({ type: [StateCountView] }) states!: readonly StateCountView[];
  /** Excludes returns that the caller may not sign, such as those with the caller's first signature. */
  @ApiProperty({ maximum: 1000 }) awaitsSecondSignature!: number;
  /** Refused returns whose person awaits the notification or the outcome of protection. */
  @ApiProperty({ maximum: 1000 }) waitsAfterRefusal!: number;
}

export class AssigneeView {
  /** User id, for an assignment. */
  @ApiProperty() user!: string;
  @ApiProperty({ enum: ['officer', 'senior-officer'] }) grade!: 'officer' | 'senior-officer';
  /** The officer has not been seen for five weeks, and may have left. */
  @ApiProperty() isAway!: boolean;
  /** The name from the identity provider. */
  @ApiProperty({ type: String, nullable: true }) name!: string | null;
}

class LeaverView {
  @ApiProperty() user!: string;
  @ApiProperty({ type: String, nullable: true }) name!: string | null;
  /** The number of open cases for which the officer is responsible or was to be the deputy. */
  @ApiProperty() openCases!: number;
}

export class AssigneesView {
  @ApiProperty({ type: [AssigneeView] }) items!: readonly AssigneeView[];
  /** Officers who have left. No case can be assigned to them. */
  @ApiProperty({ type: [LeaverView] }) leavers!: readonly LeaverView[];
}
