export function postgresPrograms(
  dataDir: string,
  options?: { onProgress?: (doing: string) => void; env?: NodeJS.ProcessEnv },
): Promise<{ readonly version: number; readonly bin: string; readonly env: Readonly<Record<string, string>> }>;
