import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsOptional, IsString, MaxLength } from 'class-validator';

const AT_MOST = 2_000;
const description = 'The `marks` of the case as the person read it: 412 where it has another by now. Never asked of a refusal.';

/** For acts that let a return go on; none that protects waits for anything to be read. */
export const ReadMarks = (): PropertyDecorator =>
  applyDecorators(
    ApiPropertyOptional({ type: [String], maxItems: AT_MOST, description }),
    IsOptional(),
    IsArray(),
    ArrayMaxSize(AT_MOST),
    IsString({ each: true }),
    MaxLength(100, { each: true }),
  );
