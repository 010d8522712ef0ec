/** Files that were chosen in this page, by what they became: their refused rows are written back from them. They lie nowhere else. */
const files = new Map<string, File>();

export const keepFile = (jobId: string, file: File): void => void files.set(jobId, file);
export const fileOf = (jobId: string): File | undefined => files.get(jobId);
