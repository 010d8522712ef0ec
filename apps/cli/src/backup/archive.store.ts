/** An archive is a plain tar file of members that are each encrypted with age, so that nothing unencrypted is written to disk. */
import { createHash } from 'node:crypto';
import type { Hash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { ReadableStream } from 'node:stream/web';
import { Decrypter, Encrypter } from 'age-encryption';
import { create, entries, extract } from 'tar';
import type { ReadEntry } from 'tar';
import type { BackupKey } from './backup-key.store.js';

const FORMAT = 1;
export const MANIFEST = 'manifest.json';
const WORKING_FOLDER_PREFIX = '.unfinished-';
const WORKING_FOLDER_MAX_AGE_MS = 24 * 3_600_000;

export type Content = AsyncIterable<Uint8Array>;
/** The content of each member, by name. Each function is called only when its member is written. */
export type Members = Readonly<Record<string, () => Content>>;

export interface Description {
  readonly kind: 'data' | 'keys';
  readonly createdAt: string;
  /** The major version of the `pg_dump` that wrote the dumps. */
  readonly postgres: number;
}

export interface Manifest extends Description {
  readonly format: number;
  readonly sha256: Readonly<Record<string, string>>;
}

class WrongKeyError extends Error {}

/** Builds a file name that sorts by creation time. */
const nameOf = ({ kind, createdAt }: Description): string => `return-safeguard-${kind}-${createdAt.replaceAll(/[-:]|\.\d+/g, '')}.tar`;

/** The archives of one kind in a folder, oldest first. */
export async function archivesIn(folder: string, kind: Description['kind']): Promise<string[]> {
  const names = (await readdir(folder)).filter((name) => /^return-safeguard-(\w+)-\d{8}T\d{6}Z\.tar$/.exec(name)?.[1] === kind);
  return names.sort().map((name) => join(folder, name));
}

export const pack = (folder: string, paths: string[]): Content => create({ cwd: folder, follow: true, strict: true }, paths);

export const unpack = (input: Content, folder: string): Promise<void> =>
  extract({ input, cwd: folder, strict: true, preserveOwner: false });

async function* withHashing(content: Content, hash: Hash): Content {
  for await (const chunk of content) {
    hash.update(chunk);
    yield chunk;
  }
}

/** Returns the digest of the unencrypted content. */
async function encryptTo(file: string, content: Content, { recipient }: BackupKey): Promise<string> {
  const hash = createHash('sha256');
  const encrypter = new Encrypter();
  encrypter.addRecipient(recipient);
  const encrypted = await encrypter.encrypt(ReadableStream.from(withHashing(content, hash)));
  await pipeline(encrypted, createWriteStream(file, { mode: 0o600 }));
  return hash.digest('hex');
}

/**
 * Deletes working folders left by killed backups, because they may hold keys. Ages use the file system's clock, which may differ from this
 * machine's.
 */
async function removeUnfinished(folder: string, working: string): Promise<void> {
  const now = (await stat(working)).mtimeMs;
  for (const name of (await readdir(folder)).filter((each) => each.startsWith(WORKING_FOLDER_PREFIX))) {
    const path = join(folder, name);
    if ((await stat(path)).mtimeMs < now - WORKING_FOLDER_MAX_AGE_MS) await rm(path, { recursive: true, force: true });
  }
}

async function createWorkingFolder(folder: string): Promise<string> {
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    return await mkdtemp(join(folder, WORKING_FOLDER_PREFIX));
  } catch (cause) {
    const fix = 'Create that folder and make it writable for the installation’s owner, or choose another.';
    throw new Error(`Cannot write to ${folder} (${String((cause as NodeJS.ErrnoException).code)}). ${fix}`, { cause });
  }
}

/** Writes an archive into `folder` and returns its path. The file gets its final name only after it has been read back and verified. */
export async function writeArchive(folder: string, description: Description, members: Members, key: BackupKey): Promise<string> {
  const working = await createWorkingFolder(folder);
  try {
    await removeUnfinished(folder, working);
    const sha256: Record<string, string> = {};
    for (const [name, content] of Object.entries(members)) sha256[name] = await encryptTo(join(working, `${name}.age`), content(), key);
    const manifest: Manifest = { format: FORMAT, ...description, sha256 };
    await encryptTo(join(working, `${MANIFEST}.age`), Readable.from([Buffer.from(JSON.stringify(manifest))]), key);
    const archive = join(working, nameOf(description));
    const names = [MANIFEST, ...Object.keys(members)].map((name) => `${name}.age`);
    await pipeline(pack(working, names), createWriteStream(archive, { mode: 0o600, flush: true }));
    await verifyArchive(archive, description.kind, key);
    await rename(archive, join(folder, nameOf(description)));
    return join(folder, nameOf(description));
  } finally {
    await rm(working, { recursive: true, force: true });
  }
}

async function decryptEntry(entry: ReadEntry, key: BackupKey): Promise<Content> {
  const decrypter = new Decrypter();
  decrypter.addIdentity(key.identity);
  return decrypter.decrypt(entry.body).catch((cause: unknown) => {
    throw (cause as Error).message.includes('no identity matched') ? new WrongKeyError() : cause;
  });
}

/** Yields the wanted members, decrypted and in archive order. Read each to its end before taking the next. */
export async function* membersOf(
  file: string,
  key: BackupKey,
  isWanted: (name: string) => boolean,
): AsyncGenerator<readonly [string, Content]> {
  for await (const entry of entries(createReadStream(file), { strict: true })) {
    const name = entry.path.replace(/\.age$/, '');
    if (isWanted(name)) yield [name, await decryptEntry(entry, key)];
  }
}

function toArchiveError(cause: unknown, file: string, key: BackupKey): Error {
  if (cause instanceof WrongKeyError)
    return new Error(`${key.file} does not open ${file}. Name the key that made this backup with --backup-key.`);
  const { syscall, message } = cause as NodeJS.ErrnoException;
  if (syscall !== undefined) return new Error(`Cannot read the archive ${file}: ${message}`, { cause });
  return new Error(`${file} is damaged or is not a backup archive (${message}). Use another copy or an earlier backup.`, { cause });
}

export async function readManifest(file: string, key: BackupKey): Promise<Manifest> {
  try {
    for await (const [, content] of membersOf(file, key, (name) => name === MANIFEST)) return (await json(content)) as Manifest;
    throw new Error('it has no manifest');
  } catch (cause) {
    throw toArchiveError(cause, file, key);
  }
}

/** Decrypts the whole archive, and compares every member with the manifest. */
export async function verifyArchive(file: string, kind: Description['kind'], key: BackupKey): Promise<Manifest> {
  const manifest = await readManifest(file, key);
  if (manifest.format > FORMAT) throw new Error(`${file} was made by a newer version of Return Safeguard. Restore it with that version.`);
  if (manifest.kind !== kind) throw new Error(`${file} holds the ${manifest.kind}. Name the archive that holds the ${kind}.`);
  try {
    const missing = new Set(Object.keys(manifest.sha256));
    for await (const [name, content] of membersOf(file, key, (each) => each !== MANIFEST)) {
      const hash = createHash('sha256');
      for await (const chunk of content) hash.update(chunk);
      if (hash.digest('hex') !== manifest.sha256[name]) throw new Error(`${name} differs from the manifest`);
      missing.delete(name);
    }
    if (missing.size > 0) throw new Error(`it lacks ${[...missing].join(', ')}`);
    return manifest;
  } catch (cause) {
    // The key decrypted the manifest, so the archive must be damaged.
    throw toArchiveError(cause instanceof WrongKeyError ? new Error('a member cannot be decrypted') : cause, file, key);
  }
}
