export type Finding =
  | { readonly status: 'ok' | 'skipped'; readonly text: string }
  | { readonly status: 'failed' | 'warning'; readonly text: string; readonly fix: string };

export const ok = (text: string): Finding => ({ status: 'ok', text });
export const skipped = (text: string): Finding => ({ status: 'skipped', text });
export const failed = (text: string, fix: string): Finding => ({ status: 'failed', text, fix });
/** A warning does not change the exit status. */
export const warning = (text: string, fix: string): Finding => ({ status: 'warning', text, fix });

/** Returns the failures, or a single "ok" finding if there are none. */
export const failuresOrOk = (failures: readonly Finding[], text: string): readonly Finding[] =>
  failures.length > 0 ? failures : [ok(text)];
