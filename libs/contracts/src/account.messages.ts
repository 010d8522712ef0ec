import { ArrayMaxSize, ArrayMinSize, IsArray, IsBoolean, IsString, Length } from 'class-validator';
import { Message } from './message.js';

/** Asks whether two accounts belong to one person, before any second signature. Intake knows who owns each account. */
export class SamePersonQuestion extends Message {
  static readonly type = 'account.same-person';
  static subjectOf(): string {
    return 'accounts';
  }
  /** User ids, `issuer|subject`. */
  @IsArray() @ArrayMinSize(2) @ArrayMaxSize(2) @IsString({ each: true }) @Length(3, 600, { each: true }) accounts!: string[];
}

export class SamePersonAnswer {
  @IsBoolean() same!: boolean;
}
