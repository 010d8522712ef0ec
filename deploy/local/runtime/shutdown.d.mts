export class Undo {
  add(name: string, stop: () => unknown, options?: { kill?: () => unknown; group?: string }): void;
  run(): Promise<void>;
  hurry(): void;
}
