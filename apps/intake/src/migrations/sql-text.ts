import { inFunction } from '@safeguard/persistence';

/** A list of SQL text literals for an IN or an array: the closed sets of the vocabulary, never input. */
export function textIn(values: readonly string[]): string {
  return values.map((value) => `'${value.replaceAll("'", "''")}'`).join(', ');
}

/** What stood in a function, and what stands there now. */
export type Change = readonly [before: string, now: string];
export const undone = (changes: readonly Change[]): Change[] => changes.map(([before, now]) => [now, before] as const).reverse();

/** `inFunction` for each, in order. */
export const changed = (name: string, changes: readonly Change[]): string => changes.map((change) => inFunction(name, ...change)).join('');

/** Like `inFunction`, where parameters or columns change: the function is made anew for that, and only its owner may call it. */
export const reshaped = (name: string, changes: readonly Change[]): string => `
DO $change$
DECLARE
  definition text := pg_get_functiondef('${name}'::regproc);
BEGIN${changes
  .map(
    ([before, now]) => `
  IF position($text$${before}$text$ IN definition) = 0 THEN RAISE EXCEPTION '${name} has changed'; END IF;
  definition := replace(definition, $text$${before}$text$, $text$${now}$text$);`,
  )
  .join('')}
  DROP FUNCTION ${name};
  EXECUTE definition;
END $change$;
REVOKE ALL ON FUNCTION ${name} FROM PUBLIC;`;
