interface Found {
  readonly executablePath: string;
  readonly env: Readonly<Record<string, string>>;
}
export function chromium(options?: { onProgress?: (text: string) => void; env?: NodeJS.ProcessEnv }): Promise<Found>;
