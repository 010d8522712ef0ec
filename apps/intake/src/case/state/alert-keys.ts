/**
 * Removes the suffix from a stored alert key. A case stores one key for each raised alert. The part after `#` does not identify the alert:
 * it is a count of reports (`AL-41#2`), or the stated causes that the alert covers (`AL-02#SG-16+SG-20`, or `AL-02#` for none).
 */
export const alertOf = (key: string): string => key.replace(/#.*$/, '');

export const keyWithCauses = (code: string, causes: readonly string[]): string => `${code}#${causes.join('+')}`;

/**
 * Whether `causes` includes a cause that the stored key does not cover. A key from an older version lists no causes and covers all of them.
 */
export function hasNewCause(storedKey: string, causes: readonly string[]): boolean {
  const covered = storedKey.split('#')[1]?.split('+');
  return covered !== undefined && causes.some((cause) => !covered.includes(cause));
}
