import { useState } from 'react';
import { download } from './download.js';

/** Fetches a file when the user asks for it, and saves it as `name`. */
export function useDownload(name: string, fetchFile: () => Promise<{ readonly data?: Blob; readonly error?: unknown }>) {
  const [error, setError] = useState<unknown>();
  const [isFetching, setFetching] = useState(false);
  const fetchAndSave = async (): Promise<void> => {
    setFetching(true);
    const { data, error: problem } = await fetchFile().catch((networkError: unknown) => ({ data: undefined, error: networkError }));
    if (data !== undefined) download(name, data.type, data);
    setError(problem);
    setFetching(false);
  };
  return { start: () => void fetchAndSave(), isFetching, error };
}
