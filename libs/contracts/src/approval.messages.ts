import { ArrayMaxSize, IsArray, IsInt, IsUUID, Min } from 'class-validator';
import { Message } from './message.js';

export const MAX_CASES_COUNTED = 2_000;

/** Asks, for an impact preview, how many of these returns are approved and have not departed. Only intake knows about approvals. */
export class ApprovalCountQuestion extends Message {
  static readonly type = 'return.approval-count';
  static subjectOf(): string {
    return 'approvals';
  }
  @IsArray() @ArrayMaxSize(MAX_CASES_COUNTED) @IsUUID(undefined, { each: true }) caseRefs!: string[];
}

export class ApprovalCountAnswer {
  @IsInt() @Min(0) approved!: number;
}
