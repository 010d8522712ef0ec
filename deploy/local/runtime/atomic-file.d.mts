export function replaceFile(file: string, content: string, mode?: number): void;
