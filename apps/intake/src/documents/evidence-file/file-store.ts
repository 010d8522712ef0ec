import type { Readable } from 'node:stream';

/** Stores encrypted files. A stored file reveals nothing without its case's key. */
export abstract class FileStore {
  /** Moves a complete file from the incoming folder into the store. The file is durable once this resolves. */
  abstract save(fileId: string, path: string): Promise<void>;
  /** Opens a stored file for reading. Returns undefined if no file has this id. */
  abstract open(fileId: string): Promise<Readable | undefined>;
  /** Succeeds even if the file is already gone. */
  abstract remove(fileId: string): Promise<void>;
}
