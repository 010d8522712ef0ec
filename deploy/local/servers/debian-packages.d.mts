export function cacheFolder(env: NodeJS.ProcessEnv): string;
export function unpackedPackages(
  what: { name: string; title: string; packages: string[]; withDependencies?: boolean; complete?: (root: string) => void },
  options: { onProgress: (text: string) => void; env: NodeJS.ProcessEnv },
): Promise<string>;
export function librariesIn(root: string): string;
