/**
 * What evidence comes as: scans, photographs and PDF. Nothing that a browser runs (HTML, SVG), nothing that unpacks to more than it
 * is (archives, office files). A file is what its first bytes say, whatever its name or sender claims.
 */
export const FILE_KINDS = {
  'application/pdf': { ending: 'pdf', isShown: true },
  'image/jpeg': { ending: 'jpg', isShown: true },
  'image/png': { ending: 'png', isShown: true },
  'image/webp': { ending: 'webp', isShown: true },
  'image/tiff': { ending: 'tif', isShown: false },
  'image/heic': { ending: 'heic', isShown: false },
} as const satisfies Record<string, { readonly ending: string; readonly isShown: boolean }>;

export type FileKind = keyof typeof FILE_KINDS;
export const FILE_KIND_CODES = Object.keys(FILE_KINDS) as FileKind[];

export const isFileKind = (type: string | undefined): type is FileKind => type !== undefined && Object.hasOwn(FILE_KINDS, type);

/** Letters of any script, digits and a few signs; no path, no control characters, no text that turns around what follows it. */
const NOT_IN_NAMES = /[^\p{L}\p{M}\p{N} ._()-]+/gu;
const MAX_NAME = 120;

/** A name that any system can keep: never a path, never another ending than the content's. */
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

/** `filename` for old clients in ASCII, `filename*` for the name as it is (RFC 6266, RFC 8187). */
export function disposition(name: string, kind: FileKind, isShown: boolean): string {
  const encoded = encodeURIComponent(name).replace(/['()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
  const how = isShown && FILE_KINDS[kind].isShown ? 'inline' : 'attachment';
  return `${how}; filename="document.${FILE_KINDS[kind].ending}"; filename*=UTF-8''${encoded}`;
}

/** The name in a `Content-Disposition` of a request: `filename*` before `filename`. */
export function nameIn(header: string | undefined): string | undefined {
  if (header === undefined || header.length > 2_000) return undefined;
  const extended = /filename\*=UTF-8''([^;\s]+)/i.exec(header)?.[1];
  if (extended !== undefined) {
    try {
      return decodeURIComponent(extended);
    } catch {
      return undefined;
    }
  }
  return /filename="((?:[^"\\]|\\.)*)"/i.exec(header)?.[1]?.replace(/\\(.)/g, '$1') ?? /filename=([^;\s"]+)/i.exec(header)?.[1];
}
