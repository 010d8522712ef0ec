import { create, parse } from 'content-disposition';

export const DOCX = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document';
export const ODT = 'application/vnd.oasis.opendocument.text';

/**
 * The accepted file types. Types that a browser runs (HTML, SVG), archives and Word documents with macros are excluded. Office documents
 * and e-mails are only downloaded, never unpacked or displayed. The content determines a file's type, regardless of its name or declared
 * type.
 */
export const FILE_KINDS = {
  'application/pdf': { ending: 'pdf', isShown: true },
  'image/jpeg': { ending: 'jpg', isShown: true },
  'image/png': { ending: 'png', isShown: true },
  'image/webp': { ending: 'webp', isShown: true },
  'image/tiff': { ending: 'tif', isShown: false },
  'image/heic': { ending: 'heic', isShown: false },
  [DOCX]: { ending: 'docx', isShown: false },
  [ODT]: { ending: 'odt', isShown: false },
  'message/rfc822': { ending: 'eml', isShown: false },
} as const satisfies Record<string, { readonly ending: string; readonly isShown: boolean }>;

export type FileKind = keyof typeof FILE_KINDS;
export const FILE_KIND_CODES = Object.keys(FILE_KINDS) as FileKind[];

export const isFileKind = (type: string | undefined): type is FileKind => type !== undefined && Object.hasOwn(FILE_KINDS, type);

export const ACCEPTED_KINDS = Object.values(FILE_KINDS)
  .map(({ ending }) => ending.toUpperCase())
  .join(', ');

/** An e-mail has no magic bytes. It begins with header lines, at least two of which are standard message or delivery headers (RFC 5322). */
export function isEmail(head: string): boolean {
  const [headers = ''] = head.replace(/^From .*\r?\n/, '').split(/\r?\n\r?\n/, 1);
  // Drops the last line if it may be incomplete, because `head` can end in the middle of a line.
  const lines = headers.split(/\r?\n/).slice(0, headers.length === head.length ? -1 : undefined);
  const typical = /^(from|to|date|subject|message-id|received|return-path|delivered-to|mime-version):/i;
  return lines.every((line) => /^([\w-]+:|[ \t])/.test(line)) && lines.filter((line) => typical.test(line)).length >= 2;
}

/** Allows letters of any script, digits and some punctuation. Paths, control characters and bidirectional overrides are excluded. */
const NOT_IN_NAMES = /[^\p{L}\p{M}\p{N} ._()-]+/gu;
const MAX_NAME = 120;

/** Returns a name that is safe on any system. It is never a path, and its extension always matches the content. */
export function fileName(given: string | undefined, kind: FileKind): string | undefined {
  const last = (given ?? '').normalize('NFC').split(/[/\\]/).at(-1) ?? '';
  const stem = last
    .replace(/\.[A-Za-z0-9]{1,8}$/, '')
    .replace(NOT_IN_NAMES, ' ')
    .replace(/\s+/g, ' ')
    .replace(/^[. ]+|[. ]+$/g, '');
  const short = Array.from(stem).slice(0, MAX_NAME).join('').trim();
  return short === '' ? undefined : `${short}.${FILE_KINDS[kind].ending}`;
}

/** Returns the `Content-Disposition` of a download. */
export const disposition = (name: string, kind: FileKind, isShown: boolean): string =>
  create(name, { type: isShown && FILE_KINDS[kind].isShown ? 'inline' : 'attachment', fallback: `document.${FILE_KINDS[kind].ending}` });

/** Returns the file name from a request's `Content-Disposition`. */
export const parseFileName = (header: string | undefined): string | undefined => parse(header ?? '').parameters['filename'];
