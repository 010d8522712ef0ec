export function auditKeyFile(folder: string, service: string): string;
