export function prepareKeys(env: Readonly<Record<string, string>>): void;
