import type { LinkedKind } from '@safeguard/contracts';

/** Every sentence of the page behind a link, in one language. `{…}` is filled in. */
export interface RequestTexts {
  readonly title: string;
  readonly asks: string;
  readonly until: string;
  readonly reference: string;
  readonly records: string;
  readonly persons: string;
  readonly outcome: string;
  readonly favourable: string;
  readonly adverse: string;
  readonly adverseOnly: string;
  readonly date: string;
  readonly validUntil: string;
  readonly validUntilHint: string;
  readonly file: string;
  readonly fileHint: string;
  readonly signature: string;
  readonly signer: string;
  readonly body: string;
  readonly register: string;
  readonly independent: string;
  readonly truth: string;
  readonly send: string;
  readonly correct: string;
  readonly missing: string;
  readonly wrongDate: string;
  readonly oldDate: string;
  readonly dateIsRight: string;
  readonly wrongFile: string;
  readonly largeFile: string;
  readonly infectedFile: string;
  readonly withoutFile: string;
  readonly later: string;
  readonly done: string;
  readonly used: string;
  readonly expired: string;
  readonly revoked: string;
  readonly unknown: string;
  /** The mail that holds the link: it passes many hands, and says nothing of what the page says. */
  readonly letter: string;
  readonly letterSecret: string;
  readonly kinds: Readonly<Record<LinkedKind, string>>;
}
