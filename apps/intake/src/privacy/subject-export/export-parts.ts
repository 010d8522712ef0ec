/** `next` is the cursor for the following page, or null on the last one. */
export interface Page<T> {
  readonly items: readonly T[];
  readonly next: string | null;
}

/** A list that is loaded one page at a time. */
export type Pages<T = object> = AsyncIterable<readonly T[]>;

/** Everything on record about one return. */
export interface ExportedFile<Document = object> {
  readonly caseRef: string;
  /** The case's data, in a self-describing form. */
  readonly record: Readonly<Record<string, unknown>>;
  /** These lists can be very long, and are exported in full. */
  readonly lists: { readonly documents: () => Pages<Document>; readonly accesses: () => Pages };
}

export interface SubjectExport<Document = object> {
  readonly exportedAt: string;
  /** Languages on record for the person. */
  readonly spoken: readonly string[];
  readonly files: readonly ExportedFile<Document>[];
}

/** The reasons why something is left out of an export, as the JSON gives them. The readable page translates them. */
export const LEFT_OUT = {
  'left-out': 'documents from retracted records, which may concern another person; contact the authority’s data protection officer',
  'left-out-others': 'information about other people on this return; contact the authority’s data protection officer',
  'left-out-journeys':
    'the reasons why a journey was changed or cancelled, which no export includes; contact the authority’s data protection officer',
} as const;
