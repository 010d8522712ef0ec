export function databaseUrl(adminUrl: string, database: string, role?: string, password?: string): string;
export function checkPersonKey(env: { DATABASE_URL: string; INTAKE_PERSON_KEY_FILE?: string }): Promise<void>;
export function dropDatabases(adminUrl: string): Promise<void>;
export function prepareDatabases(env: Readonly<Record<string, string | undefined>>): Promise<void>;
