import { AsyncLocalStorage } from 'node:async_hooks';

/** Labels of values that are not free text. Row-level security decides who reads an identity. */
const NOT_FREE_TEXT = /^(?:person|names|born|numbers|tokens|disclosure):|^decision:.*:(?:frame|outline)$/;
/** Properties that hold codes, references, dates or keys. Every other string counts as free text. */
const CODED_PROPERTY =
  /^(?:code|key|salt|kind|mode|risk|safeguard|service|support|takenBy|due)$|(?:Id|Ref|Zone|Country|Region|Local|On|At)$/;
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/;

export interface DecryptedText {
  readonly text: string;
  /** The id of the record that holds the text, if its label has one. */
  readonly recordId: string | undefined;
  /** Whether the text is stored apart from any case, as a moratorium's is. */
  readonly isWithoutCase: boolean;
}

/** Returns a copy of a response in which the names in the decrypted texts are masked. */
type Mask = <T>(response: T, decrypted: DecryptedTexts) => Promise<T>;

function freeTextsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, part]) => (CODED_PROPERTY.test(name) ? [] : freeTextsIn(part)));
}

const current = new AsyncLocalStorage<DecryptedTexts | undefined>();

/**
 * The free texts that were decrypted for one request, and the cases that were opened. The texts are masked only in the response, so nothing
 * masked is ever stored or signed.
 */
export class DecryptedTexts {
  readonly texts: DecryptedText[] = [];
  readonly caseIds = new Set<string>();
  /** Whether a text was decrypted since the last masking. */
  hasUnmasked = false;
  private isCollecting = true;

  constructor(private readonly mask: Mask) {}

  /** Runs `work` and collects what it decrypts. Background work that it starts inherits the context, so collecting ends with `work`. */
  async collect<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await current.run(this, work);
    } finally {
      this.isCollecting = false;
    }
  }

  /** What the masking itself decrypts, such as a referral's names, is no part of the response and is not collected. */
  masked<T>(response: T): Promise<T> {
    this.hasUnmasked = false;
    return current.run(undefined, () => this.mask(response, this));
  }

  static noteCases(caseIds: readonly string[]): void {
    const decrypted = current.getStore();
    if (decrypted?.isCollecting === true) for (const id of caseIds) decrypted.caseIds.add(id);
  }

  /** Notes the free texts in a decrypted value, and returns the value. */
  static note<T>(label: string, value: T): T {
    const decrypted = current.getStore();
    if (decrypted?.isCollecting !== true || NOT_FREE_TEXT.test(label)) return value;
    const recordId = UUID.exec(label)?.[0];
    for (const text of freeTextsIn(value)) {
      decrypted.texts.push({ text, recordId, isWithoutCase: label.startsWith('order:') });
      decrypted.hasUnmasked = true;
    }
    return value;
  }
}

/**
 * Masks names in the content of a file, if the reader is a monitor. JSON responses are masked without this call. A monitor gets no file
 * whose route decrypts a text and omits it.
 */
export const maskedForReader = <T>(content: T): Promise<T> => current.getStore()?.masked(content) ?? Promise.resolve(content);
