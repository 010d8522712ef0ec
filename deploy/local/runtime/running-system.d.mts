export function demoToken(issuer: string, user: string): Promise<string>;
