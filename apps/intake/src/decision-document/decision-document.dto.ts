import { PickType } from '@nestjs/swagger';
import { MOST_DECISION_REASONS } from '@safeguard/contracts';
import { LANGUAGES } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import { OneOf, OPTIONAL, Parts, TextOrEmpty, Uuid } from '@safeguard/platform';
import { AnswerDto, DecisionDto } from '../decision/approval/decision.dto.js';
import { DOCUMENT_FORMATS } from './document-formats.js';
import type { DocumentFormat } from './document-formats.js';

export class DocumentFormatQuery {
  @OneOf(DOCUMENT_FORMATS, { optional: true, default: 'html' }) format?: DocumentFormat;

  /** The language of the headings. Written text is never translated. */
  @OneOf(LANGUAGES, { optional: true, default: 'en' }) language?: Language;
}

export class DecisionDocumentQuery extends DocumentFormatQuery {
  /** The `actId` of the signature that completed an earlier decision. */
  @Uuid(OPTIONAL) decision?: string;
}

class DraftAnswerDto extends PickType(AnswerDto, ['code']) {
  @TextOrEmpty(4000) text!: string;
}

/** A decision as far as it is typed. Its texts may be short or missing. */
export class DecisionDraftDto extends PickType(DecisionDto, ['outcome', 'referForProtection', 'returnDecision']) {
  @TextOrEmpty(MOST_DECISION_REASONS, OPTIONAL) reasons?: string;

  @Parts(DraftAnswerDto, 150, OPTIONAL) answers?: DraftAnswerDto[];
}
