import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsString, Length } from 'class-validator';
import { FAILURE_REASONS } from '../../channel/failure-reason.js';
import type { FailureReason } from '../../channel/failure-reason.js';

export class WebhookDto {
  /** An https URL on the public Internet. Other URLs are allowed only for hosts that the operator has configured. */
  @ApiProperty({ format: 'uri' }) @IsString() @Length(10, 2000) url!: string;
}

export class WebhookView {
  @ApiProperty({ format: 'uuid' }) webhookId!: string;
  /** The webhook's URL. It is null while the key that encrypted it is missing, and nothing is sent during that time. */
  @ApiProperty({ nullable: true, type: String }) url!: string | null;
  @ApiProperty({ enum: ['active', 'disabled'] }) state!: string;
  /** `gone`: the receiver responded with 410. `not-delivering`: it accepted nothing for three days. */
  @ApiProperty({ enum: ['gone', 'not-delivering'], nullable: true, type: String }) disabledReason!: string | null;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) disabledAt!: Date | null;
  @ApiProperty({ format: 'date-time' }) createdAt!: Date;
}

export class WebhookList {
  @ApiProperty({ isArray: true, type: WebhookView }) items!: readonly WebhookView[];
}

export class WebhookSecretView {
  @ApiProperty({ format: 'uuid' }) webhookId!: string;
  /**
   * The secret for verifying signatures (Standard Webhooks). It is shown only once. Events are also signed with the previous secret for 24
   * hours.
   */
  @ApiProperty({ example: 'whsec_…' }) secret!: string;
}

export class TestView {
  @ApiProperty({ format: 'uuid' }) deliveryId!: string;
}

export class LoggedDeliveryView {
  /** The `webhook-id` that the receiver sees. */
  @ApiProperty({ format: 'uuid' }) deliveryId!: string;
  @ApiProperty() code!: string;
  @ApiProperty({ enum: ['pending', 'sent', 'failed', 'cancelled'] }) state!: string;
  @ApiProperty() attempts!: number;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) nextAttemptAt!: Date | null;
  /** A failure reason, or an external error code such as `HTTP 503`. */
  @ApiProperty({ nullable: true, type: String }) lastFailure!: string | null;
  @ApiProperty({ enum: FAILURE_REASONS, nullable: true, type: String }) lastFailureReason!: FailureReason | null;
  @ApiProperty({ format: 'date-time' }) createdAt!: Date;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) sentAt!: Date | null;
}

export class DeliveryPage {
  @ApiProperty({ isArray: true, type: LoggedDeliveryView }) items!: readonly LoggedDeliveryView[];
  /** Absent on the last page. */
  @ApiPropertyOptional() nextCursor?: string;
}
