import type { Readable } from 'node:stream';

/** Where sealed files lie. What is kept there says nothing without the key of its case. */
export abstract class FileStore {
  /** Takes over a finished file of the incoming folder; after this it is there whatever happens. */
  abstract keep(fileId: string, path: string): Promise<void>;
  /** undefined where there is no such file. */
  abstract open(fileId: string): Promise<Readable | undefined>;
  /** Also where it is gone already. */
  abstract remove(fileId: string): Promise<void>;
}
