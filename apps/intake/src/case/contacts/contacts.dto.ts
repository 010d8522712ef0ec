import { ApiProperty } from '@nestjs/swagger';

export class AuthorityContactsView {
  @ApiProperty() authority!: string;
  @ApiProperty({ type: String, nullable: true }) dutyNumber!: string | null;
  @ApiProperty({ type: String, nullable: true, description: 'A monitor organisation. Without one, no card is issued' })
  complaintsBody!: string | null;
  /** The letterhead and all three remedies texts are set. */
  @ApiProperty() hasDecisionTexts!: boolean;
}

export class AuthorityContactsListView {
  @ApiProperty({ type: [AuthorityContactsView] }) items!: AuthorityContactsView[];
}
