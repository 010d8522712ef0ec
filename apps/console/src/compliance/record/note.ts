/** A text that a log signed (C2SP signed-note); its first line names the log. */
export interface SignedNote {
  readonly text: string;
  readonly origin: string;
  readonly signatures: readonly { readonly name: string; readonly keyId: string; readonly signature: Uint8Array }[];
}

/** A checkpoint in the C2SP tlog-checkpoint format. */
export interface Checkpoint extends SignedNote {
  readonly size: number;
  readonly root: Uint8Array;
}

export interface VerifierKey {
  readonly name: string;
  readonly keyId: string;
  readonly publicKey: Uint8Array<ArrayBuffer>;
}

const ED25519 = 1;
const KEY_ID_BYTES = 4;
const utf8 = new TextEncoder();

export const hexOf = (bytes: Uint8Array): string => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/** Returns undefined if the text is not base64. */
export function fromBase64(text: string): Uint8Array<ArrayBuffer> | undefined {
  try {
    return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
  } catch {
    return undefined;
  }
}

function readNote(note: string): SignedNote | undefined {
  const end = note.lastIndexOf('\n\n');
  const text = note.slice(0, end + 1);
  const [, origin] = /^([^\n]+)\n/.exec(text) ?? [];
  if (end < 0 || origin === undefined) return undefined;
  const signatures = note
    .slice(end + 2)
    .split('\n')
    .flatMap((line) => {
      const [, name, signed] = /^— ([^\s+]+) ([A-Za-z0-9+/]+={0,2})$/u.exec(line) ?? [];
      const bytes = fromBase64(signed ?? '');
      if (name === undefined || bytes === undefined) return [];
      return [{ name, keyId: hexOf(bytes.slice(0, KEY_ID_BYTES)), signature: bytes.slice(KEY_ID_BYTES) }];
    });
  return { text, origin, signatures };
}

export function readCheckpoint(note: string): Checkpoint | undefined {
  const signed = readNote(note);
  const [, size, encoded] = /^[^\n]+\n(0|[1-9]\d{0,15})\n([A-Za-z0-9+/]{43}=)\n/.exec(signed?.text ?? '') ?? [];
  const root = fromBase64(encoded ?? '');
  if (signed === undefined || root?.length !== 32) return undefined;
  return { ...signed, size: Number(size), root };
}

/** Parses the signed note in which a log states that all entries below `below` have expired. */
export function readEnded(note: string): (SignedNote & { readonly below: number }) | undefined {
  const signed = readNote(note);
  const [, below] = /^[^\n]+\nended\n(\d{1,15})\n/.exec(signed?.text ?? '') ?? [];
  return signed === undefined || below === undefined ? undefined : { ...signed, below: Number(below) };
}

/** Returns undefined if the key is incomplete or does not match its id. */
export async function readVerifierKey(text: string): Promise<VerifierKey | undefined> {
  const [, name, keyId, encoded] = /^([^\s+]+)\+([0-9a-f]{8})\+([A-Za-z0-9+/=]+)$/u.exec(text.trim()) ?? [];
  const bytes = fromBase64(encoded ?? '');
  if (name === undefined || keyId === undefined || bytes?.length !== 33 || bytes[0] !== ED25519) return undefined;
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', new Uint8Array([...utf8.encode(`${name}\n`), ...bytes])));
  return hexOf(digest.slice(0, KEY_ID_BYTES)) === keyId ? { name, keyId, publicKey: bytes.slice(1) } : undefined;
}

/** Checks that the key belongs to the note's log and signed the note. */
export async function isSignedBy(note: SignedNote, key: VerifierKey): Promise<boolean> {
  const line = note.signatures.find(({ name, keyId }) => name === key.name && keyId === key.keyId);
  if (line === undefined || note.origin !== key.name) return false;
  const imported = await crypto.subtle.importKey('raw', key.publicKey, 'Ed25519', false, ['verify']);
  return crypto.subtle.verify('Ed25519', imported, new Uint8Array(line.signature), utf8.encode(note.text));
}
