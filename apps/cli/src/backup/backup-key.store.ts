import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import type { Layout } from '#local/runtime/data-folder.mjs';

/** An age identity: it decrypts the archives, and its public half encrypts them. It is in neither archive. */
export interface BackupKey {
  readonly file: string;
  readonly identity: string;
  readonly recipient: string;
}

export const defaultKeyFile = ({ secrets }: Layout): string => join(secrets, 'backup.key');

export async function readBackupKey(file: string): Promise<BackupKey> {
  const bytes = await readFile(file).catch((cause: unknown) => {
    const reason = (cause as NodeJS.ErrnoException).code ?? '';
    throw new Error(`Cannot read the backup key ${file} (${reason}). Name your copy of it with --backup-key.`, { cause });
  });
  // The key is ASCII. Without the zero bytes, a copy that was saved as UTF-16 reads like any other.
  const identity = /AGE-SECRET-KEY-[A-Z0-9-]+/.exec(bytes.toString('latin1').replaceAll('\0', ''))?.[0] ?? '';
  try {
    return { file, identity, recipient: await identityToRecipient(identity) };
  } catch {
    // The library's message would quote the key.
    throw new Error(`${file} is not a backup key. It must hold a complete line that starts with AGE-SECRET-KEY-.`);
  }
}

/** Never replaces an existing key. */
export async function createBackupKey(file: string): Promise<void> {
  const text = `# Decrypts the backups of a Return Safeguard installation.\n${await generateX25519Identity()}\n`;
  await writeFile(file, text, { flag: 'wx', mode: 0o600, flush: true });
}
