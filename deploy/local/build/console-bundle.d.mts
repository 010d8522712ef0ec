export function compressConsole(root: string, options?: { atOnce?: number }): Promise<void>;
