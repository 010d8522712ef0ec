import { applyDecorators } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { IsDay, REFERRAL_STATES } from '@safeguard/contracts';
import { IsInstant, IsReasons } from '@safeguard/platform';
import type { Constructor } from '@safeguard/platform';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsObject,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  ValidateNested,
} from 'class-validator';

/* Each decorator here both validates a field and describes it in the OpenAPI document. */

interface Options {
  readonly optional?: true;
  readonly description?: string;
}

export const OPTIONAL = { optional: true } as const;
const [LEAST_REASONS, MOST_REASONS] = [10, 8000];

export const Field = ({ optional, description }: Options, api: object, ...checks: readonly PropertyDecorator[]): PropertyDecorator =>
  applyDecorators(
    ApiProperty({ ...api, required: optional !== true, ...(description !== undefined && { description }) }),
    ...(optional === true ? [IsOptional()] : []),
    ...checks,
  );

export const OneOf = (values: readonly string[], options: Options = {}): PropertyDecorator =>
  Field(options, { type: String, enum: values }, IsIn(values));

export const SomeOf = (values: readonly string[], options: Options = {}): PropertyDecorator =>
  Field(options, { enum: values, isArray: true }, IsArray(), ArrayUnique(), IsIn(values, { each: true }));

export const Text = (maxLength: number, options: Options = {}): PropertyDecorator =>
  Field(options, { type: String, minLength: 1, maxLength }, IsString(), Length(1, maxLength));

export const ReasonsText = (options: Options = {}): PropertyDecorator =>
  Field(options, { type: String, minLength: LEAST_REASONS, maxLength: MOST_REASONS }, IsReasons(LEAST_REASONS, MOST_REASONS));

export const Flag = (options: Options = {}): PropertyDecorator => Field(options, { type: Boolean }, IsBoolean());
export const Day = (options: Options = {}): PropertyDecorator => Field(options, { type: String, format: 'date' }, IsDay());
export const Instant = (options: Options = {}): PropertyDecorator => Field(options, { type: String, format: 'date-time' }, IsInstant());
export const Uuid = (options: Options = {}): PropertyDecorator => Field(options, { type: String, format: 'uuid' }, IsUUID());

export const Part = (type: Constructor, options: Options = {}): PropertyDecorator =>
  Field(options, { type }, IsObject(), ValidateNested(), Type(() => type)); // prettier-ignore

export const Parts = (type: Constructor, maxItems: number, options: Options = {}): PropertyDecorator =>
  Field(options, { type: [type], maxItems }, IsArray(), ArrayMaxSize(maxItems), ValidateNested({ each: true }), Type(() => type)); // prettier-ignore

export class ReferralReasonsDto {
  @ReasonsText() reasons!: string;
}

export class ReferralAnswerView {
  @ApiProperty({ format: 'uuid' }) referralId!: string;
  @ApiProperty({ type: String, format: 'uuid', nullable: true, description: 'The record that was added' }) recordId!: string | null;
  @ApiProperty({ enum: REFERRAL_STATES }) state!: string;
}
