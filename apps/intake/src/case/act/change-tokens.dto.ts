import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsOptional, IsString, MaxLength } from 'class-validator';

const MAX_TOKENS = 2_000;
const description =
  "The case's `marks` (change tokens) as last read. An approval fails with 412 if there is a new one. Refusals skip this check.";

/** Declares the change tokens field, for actions that let a return proceed. Actions that protect the person never require the field. */
export const ReadMarks = (): PropertyDecorator =>
  applyDecorators(
    ApiPropertyOptional({ type: [String], maxItems: MAX_TOKENS, description }),
    IsOptional(),
    IsArray(),
    ArrayMaxSize(MAX_TOKENS),
    IsString({ each: true }),
    MaxLength(100, { each: true }),
  );
