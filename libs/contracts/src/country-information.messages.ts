import { ArrayMaxSize, IsArray, IsBoolean, IsIn, IsInt, IsISO8601, IsOptional, IsString, IsUUID, Min } from 'class-validator';
import { Message } from './message.js';
import { ListOf, Nested } from './nested-fields.js';
import { IsCountryCode, IsDay } from './validators.js';
import { REPORT_STATUSES } from './vocabulary/country-information.js';
import type { ReportStatus } from './vocabulary/country-information.js';

/** Asks for a report's passage or a brief's entry, so that an assessment can freeze it as a citation. Names no case. */
export class CitationQuestion extends Message {
  static readonly type: string = 'country-information.citation';
  static subjectOf(message: CitationQuestion): string {
    return message.id;
  }
  @IsIn(['passage', 'entry']) kind!: 'passage' | 'entry';
  @IsUUID() id!: string;
}

export class CitedSource {
  /** Null for a source that is not stored as a report. */
  @IsOptional() @IsUUID() reportId!: string | null;
  @IsOptional() @IsUUID() passageId!: string | null;
  /** A passage that was misread counts as replaced. */
  @IsOptional() @IsIn(REPORT_STATUSES) reportStatus!: ReportStatus | null;
  @IsString() publisher!: string;
  @IsString() title!: string;
  @IsDay() publishedOn!: string;
  /** The publisher's own paragraph number. */
  @IsOptional() @IsString() paragraph!: string | null;
  /** The file's page. */
  @IsOptional() @IsInt() @Min(1) page!: number | null;
  /** The number that is printed on that page. */
  @IsOptional() @IsString() pageLabel!: string | null;
  @IsOptional() @IsString() address!: string | null;
}

/** What a reader must know about a brief's entry, whose words are not those of its sources. */
export class CitedEntry {
  /** The entry states a government's position or case law, and not evidence. */
  @IsBoolean() isPosition!: boolean;
  @IsOptional() @IsString() region!: string | null;
  @IsBoolean() isModelWritten!: boolean;
  /** When an analyst checked a model-written entry against its source. */
  @IsOptional() @IsDay() checkedOn!: string | null;
}

/** Only a citable answer has a quotation, countries and sources. */
export class CitationAnswer {
  /** `unchecked` is a starter or imported entry that no analyst has checked against its source yet. */
  @IsIn(['citable', 'unknown', 'unchecked']) outcome!: 'citable' | 'unknown' | 'unchecked';
  @IsOptional() @IsString() quotation!: string | null;
  @IsArray() @ArrayMaxSize(250) @IsCountryCode({ each: true }) countries!: string[];
  @ListOf(CitedSource, 50) sources!: CitedSource[];
  /** Set for a citable entry. */
  @IsOptional() @Nested(CitedEntry) entry?: CitedEntry;
}

export const MAX_MISREAD_PER_MESSAGE = 1_000;

/** A newer edition or a corrected reading replaced a country report, or it was withdrawn. Assessments that cite it need attention. */
export class CountryReportOutdated extends Message {
  static readonly type: string = 'country-risk.report-outdated';
  static subjectOf(message: CountryReportOutdated): string {
    return message.reportId;
  }
  @IsUUID() reportId!: string;
  @IsIn(['replaced', 'withdrawn']) status!: Exclude<ReportStatus, 'current'>;
  @IsOptional() @IsUUID() replacedBy!: string | null;
  /** Set for a corrected reading. Only these passages, and these entries of a brief that rest on them, are outdated. */
  @IsOptional() @IsArray() @ArrayMaxSize(MAX_MISREAD_PER_MESSAGE) @IsUUID(undefined, { each: true }) misread?: string[];
  @IsISO8601() at!: string;
}
