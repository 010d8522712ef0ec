import { IsBoolean, IsEmail, IsOptional, IsString, IsUUID, Length, Matches, ValidateIf } from 'class-validator';
import { Message } from './message.js';

/**
 * A letter to an external recipient is due. The message carries only its id, because a letter may contain access links. Its text and
 * address are requested at sending time and are never stored in transit.
 */
export class LetterDue extends Message {
  static readonly type: string = 'letter.due';
  static subjectOf(message: LetterDue): string {
    return message.letterId;
  }
  @IsUUID() letterId!: string;
}

/** A letter from intake is due, which asks an external party for an evidence record or a local answer. */
export class EvidenceLetterDue extends LetterDue {
  static override readonly type = 'evidence-letter.due';
}

/** The mail server refused the letter of an `EvidenceLetterDue`, or accepted it after all. */
export class EvidenceLetterUndelivered extends Message {
  static readonly type: string = 'alert.letter-undelivered';
  static subjectOf(message: EvidenceLetterUndelivered): string {
    return message.letterId;
  }
  @IsUUID() letterId!: string;
  /** False when a later attempt succeeded. */
  @IsBoolean() undelivered!: boolean;
}

/** Asks for a letter's text. The sending service asks at every delivery attempt, and the reply is a `LetterText`. */
export class LetterQuestion extends Message {
  static readonly type: string = 'letter.text';
  static subjectOf(message: LetterQuestion): string {
    return message.letterId;
  }
  @IsUUID() letterId!: string;
}

/** Asks for the text of an `EvidenceLetterDue`. */
export class EvidenceLetterQuestion extends LetterQuestion {
  static override readonly type = 'evidence-letter.text';
}

const isWanted = ValidateIf((letter: LetterText) => letter.wanted);

/**
 * A letter ready for sending. In its texts, `{application}` is a placeholder for the public address, which only the sending service knows.
 */
export class LetterText {
  /**
   * False if the letter is no longer needed, because the recipient has already replied or there is no recipient. The other fields are then
   * absent.
   */
  @IsBoolean() wanted!: boolean;
  @isWanted @IsEmail() address?: string;
  @isWanted @Matches(/^[a-z]{2}$/) language?: string;
  @isWanted @IsString() @Length(1, 200) subject?: string;
  @isWanted @IsString() @Length(1, 20_000) text?: string;
  @isWanted @IsString() @Length(1, 60_000) html?: string;
  /** The letter's case, and the authority whose officers are notified if delivery fails. Neither is sent with the letter. */
  @IsOptional() @IsUUID() caseRef?: string;
  @IsOptional() @IsString() @Length(1, 64) authority?: string;
}
