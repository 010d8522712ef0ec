export function completeFile(): object;
