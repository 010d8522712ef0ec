import type { Role } from '@safeguard/contracts';
import type { Side } from '@safeguard/identity';

/** Somebody who asks, as their token says. */
export interface Asker {
  readonly sub: string;
  readonly role: Role;
  readonly organisation: string;
}

/** Something that is there, and whose it is: of an organisation for each side that has a part in it, or of one account. */
export interface Thing {
  readonly of: Readonly<Partial<Record<Side, string>>> | ((asker: Asker) => boolean);
  /** What stands for it in an address, and what a call must be told about it there. */
  readonly at?: Readonly<Record<string, string>>;
  /** What a body must say so that the request is right. */
  readonly body?: Readonly<Record<string, unknown>>;
  /** What a liaison says besides. */
  readonly spoken?: Readonly<Record<string, unknown>>;
  /** Its revision or version. */
  readonly version?: number;
  /** It is of the case to which one lawyer was invited. */
  readonly isOfClient?: true;
  /** Who was invited to it, by `sub`. */
  readonly invited?: readonly string[];
}

/** The first address that fits a call is where a thing is tried. */
export type Things = readonly (readonly [call: RegExp, thing: Thing])[];
