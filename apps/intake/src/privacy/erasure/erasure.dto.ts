import { ApiProperty } from '@nestjs/swagger';
import { Flag, OPTIONAL, PageQuery, Reasons, SomeOf, Text, Uuid } from '@safeguard/platform';

const HOLDS = ['claim', 'proceeding', 'objection', 'danger', 'missing', 'other-file', 'unpaid-claim', 'legal'];

export class ErasureQuery extends PageQuery {
  /** The `heldNext` value of the previous page. Send it without `cursor`. */
  @Text(100, OPTIONAL) heldCursor?: string;
}

export class ErasureRequestDto {
  /** Why the data is erased now, such as the person's request, or the end of a claim or proceeding that held the case. */
  @Reasons(20, 4000) reasons!: string;
  /** Erases only this person and leaves the others unchanged. Erasing the last person erases the whole case. */
  @Uuid(OPTIONAL) personRef?: string;
  /** The retention holds to override. List all the `holds` that the `file-held` problem names. */
  @SomeOf(HOLDS, { optional: true, repeats: true, maxItems: HOLDS.length }) despite?: string[];
}

export class LegalHoldView {
  @Flag() isHeld!: boolean;
}

class HoldGround {
  @ApiProperty({ format: 'uuid' }) actId!: string;
  @ApiProperty({ type: String, format: 'date-time' }) recordedAt!: Date;
  /** Null if the reasons cannot be decrypted now. */
  @ApiProperty({ type: String, nullable: true }) reasons!: string | null;
}

export class HoldGroundsView extends LegalHoldView {
  /** The latest 100 grounds since the hold was last released, oldest first. Releasing the hold ends them all. */
  @ApiProperty({ type: [HoldGround] }) grounds!: HoldGround[];
}

export class LegalHoldDto extends LegalHoldView {
  /** Which claim or proceeding needs the case, or how it ended. */
  @Reasons(20, 4000) reasons!: string;
  /**
   * The `actId` of the newest ground that you read. Required to release a colleague's hold. If a ground was added since, the hold is not
   * released.
   */
  @Uuid(OPTIONAL) groundSeen?: string;
}

export class ErasureView {
  @ApiProperty({ format: 'uuid' }) erasureId!: string;
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  /**
   * What is erased. `disclosures`: the person's disclosures, at closing. `reports`: health reports, six months after arrival. `person`: one
   * person's identity. `file`: all encrypted data, and every text about the person.
   */
  @ApiProperty({ enum: ['disclosures', 'reports', 'person', 'file'] }) part!: string;
  /** The person, if only one was erased. */
  @ApiProperty({ format: 'uuid', nullable: true, type: String }) personRef!: string | null;
  @ApiProperty({ enum: ['closing', 'retention', 'request'] }) cause!: string;
  @ApiProperty({ format: 'date-time' }) askedAt!: Date;
  /** A SHA-256 commitment to the destroyed key. It is also in the audit log. */
  @ApiProperty({ nullable: true, type: String }) commitment!: string | null;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) keyDestroyedAt!: Date | null;
  /** The key was restored from a backup of the key store. It is destroyed again once no newer data is encrypted with it. */
  @ApiProperty() isKeyBack!: boolean;
  @ApiProperty({ nullable: true, type: String }) confirmedBy!: string | null;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) confirmedAt!: Date | null;
}

export class HeldCaseView {
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  /**
   * `not-closed` means that the case has been withdrawn, refused or abroad for a year. Its retention period starts only when an officer
   * closes it.
   */
  @ApiProperty({ enum: [...HOLDS, 'not-closed'] }) hold!: string;
}

class DueErasureView {
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  @ApiProperty({ type: Date }) erasedFrom!: Date;
}

export class ErasurePage {
  @ApiProperty({ isArray: true, type: ErasureView }) items!: readonly ErasureView[];
  @ApiProperty({ nullable: true, type: String }) next!: string | null;
  /** The cases that are kept beyond their retention period, with the reason. Only the first page has them. */
  @ApiProperty({ isArray: true, type: HeldCaseView }) held!: readonly HeldCaseView[];
  /** The cursor for more of `held`. It can be set even after a short or empty page. */
  @ApiProperty({ nullable: true, type: String }) heldNext!: string | null;
  /** The next hundred closed cases to be erased, unless a hold prevents it. Only the first page has them. */
  @ApiProperty({ isArray: true, type: DueErasureView }) due!: readonly DueErasureView[];
}
