/** How an earlier file of the same person stands, as far as it matters to a later one. `suspended`: or ended with a question left open. */
export const EARLIER_OUTCOMES = ['open', 'refused', 'suspended'] as const;
export type EarlierOutcome = (typeof EARLIER_OUTCOMES)[number];

/** Another file of the same person: that it is, whose, and how it stands. Never what is in it. */
export interface RelatedFile {
  readonly fileRef: string;
  readonly relation: 'earlier' | 'later';
  readonly authority: string;
  /** null where it is another authority's. */
  readonly caseRef: string | null;
  /** null: it ended without a question left open, or the person has travelled. */
  readonly outcome: EarlierOutcome | null;
  /** Stands for what is open on it now, and says nothing of what that is. */
  readonly questions: string;
  /** Nobody has to look at it for this return. */
  readonly named: boolean;
}

export interface NamedFile {
  readonly fileRef: string;
  readonly outcome: EarlierOutcome;
  /** As it was shown to whoever answers. */
  readonly questions: string;
}

/** Whether this is said of the file as it stands: an answer holds for what was shown, and for nothing that came after it. */
export const isAsShown = (file: RelatedFile, named: NamedFile): boolean =>
  file.fileRef === named.fileRef && file.outcome === named.outcome && file.questions === named.questions;

/** Files that a review leaves out, or that are something else now than what was looked at. */
export function unnamedFiles(files: readonly RelatedFile[], named: readonly NamedFile[]): RelatedFile[] {
  return files.filter((file) => !file.named && !named.some((each) => isAsShown(file, each)));
}
