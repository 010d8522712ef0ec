export function start(flags: { reset?: boolean; yes?: boolean }): Promise<void>;
