/** On whose behalf a transaction runs. Row-level security and the database guard read it. */
export interface AccessContext {
  readonly organisation: string;
  readonly userId: string;
  readonly roles: readonly string[];
}

/** The context of consumers and workers. It belongs to no organisation and cannot be obtained over HTTP. */
export const SYSTEM: AccessContext = Object.freeze({ organisation: 'system', userId: 'system', roles: Object.freeze(['system']) });
