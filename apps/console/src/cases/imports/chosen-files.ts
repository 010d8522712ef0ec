import type { Mapping } from '../import-mapping/mapping.js';

interface ChosenFile {
  readonly file: File;
  readonly source?: string;
  readonly isUpdate?: boolean;
  readonly mapping?: Mapping;
}

/** The files chosen in this page, by job: to download their refused rows, or to change their mapping. They are stored nowhere else. */
const files = new Map<string, ChosenFile>();

export const storeChosenFile = (jobId: string, chosen: ChosenFile): void => void files.set(jobId, chosen);
export const chosenFileOf = (jobId: string): ChosenFile | undefined => files.get(jobId);
