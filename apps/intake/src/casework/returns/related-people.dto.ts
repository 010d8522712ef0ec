import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { EARLIER_OUTCOMES } from '../../registration/linked-cases/linked-case.js';
import type { EarlierOutcome, LinkedCase } from '../../registration/linked-cases/linked-case.js';
import { DAY } from './view-properties.dto.js';

export class PartyMemberView {
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  @ApiProperty() state!: string;
}

export class FamilyAdultView extends PartyMemberView {
  @ApiProperty() ageBand!: string;
  @ApiProperty() gender!: string;
}

export class PartyView {
  @ApiProperty({ format: 'uuid' }) partyId!: string;
  @ApiProperty() kind!: string;
  @ApiProperty({ type: [PartyMemberView] }) members!: readonly PartyMemberView[];
  /** The adults in the family group. Shown to a senior officer, who may name an adult as `parent` or remove an adult from the group. */
  @ApiPropertyOptional({ type: [FamilyAdultView] }) adults?: readonly FamilyAdultView[];
}

/** A linked case of the same person: its authority and outcome, but never its contents. */
export class RelatedFileView implements LinkedCase {
  @ApiProperty({ format: 'uuid' }) fileRef!: string;
  @ApiProperty({ enum: ['earlier', 'later'] }) relation!: 'earlier' | 'later';
  @ApiProperty() authority!: string;
  /** Null if the case belongs to another authority. */
  @ApiProperty({ type: String, format: 'uuid', nullable: true }) caseRef!: string | null;
  /** Null if the case ended with no open question, or the person has travelled. */
  @ApiProperty({ type: String, enum: EARLIER_OUTCOMES, nullable: true }) outcome!: EarlierOutcome | null;
  /**
   * A token for the linked case's open questions. Send it back when acknowledging the case, so that questions that arise later are not
   * acknowledged unseen.
   */
  @ApiProperty() questions!: string;
  /** False until a senior officer has acknowledged the linked case's outcome, which is required before this return proceeds. */
  @ApiProperty() named!: boolean;
}

export class CaseDeputyView {
  @ApiProperty() user!: string;
  @ApiProperty({ ...DAY, nullable: true }) from!: string | null;
  @ApiProperty({ ...DAY, nullable: true }) until!: string | null;
}

export class ResponsibleView {
  @ApiProperty({ type: String, nullable: true }) officer!: string | null;
  @ApiProperty({ type: String, nullable: true }) team!: string | null;
  @ApiProperty({ type: CaseDeputyView, nullable: true }) deputy!: CaseDeputyView | null;
}
