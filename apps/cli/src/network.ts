export const isLoopback = ({ hostname }: URL): boolean => /^(?:localhost|.+\.localhost|127(?:\.\d+){3}|\[::1\])$/.test(hostname);

/** Returns an error's message followed by its cause, where `fetch` puts the useful detail. A refused connection may have only a code. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const own = (error.message || ((error as NodeJS.ErrnoException).code ?? error.name)).replace(/\.$/, '');
  return error.cause instanceof Error ? `${own}: ${reasonOf(error.cause)}` : own;
}
