export class LogFile {
  constructor(path: string, onLine: (line: string) => void);
  /** To hand to a child as its output. */
  readonly fd: number;
  drain(): void;
}
