// eslint-disable-next-line no-restricted-globals -- language, colours and the like, and nothing about anybody
const settings = localStorage;

/** Signing out clears whatever the browser stored. How somebody reads a page stays as it was: they are to find the way back in. */
export async function keepSettings<T>(clear: () => Promise<T>): Promise<T> {
  const kept = Object.entries(settings) as [string, string][];
  const answer = await clear();
  for (const [name, value] of kept) settings.setItem(name, value);
  return answer;
}
