export interface Kept {
  readonly ended: Promise<unknown>;
  stop(): Promise<void>;
  kill(): Promise<void>;
  readonly failure?: Error;
}

export function restartDelay(restarts: number): number;

export class Keeper<T extends Kept> {
  constructor(options: {
    name: string;
    start: () => Promise<T>;
    onCrash?: (delayMs: number, last: { readonly failure?: Error }) => void;
    onRestarted?: (current: T) => unknown;
  });
  readonly current: T | undefined;
  up(): Promise<T>;
  stop(): Promise<void>;
  kill(): Promise<void>;
}
