export const DATABASES: readonly { readonly service: string; readonly database: string; readonly roles: readonly string[] }[];
export const DATABASE_ROLES: readonly string[];
export const PORTS: Readonly<Record<string, number>>;
export const SERVICES: readonly string[];
export const NODE_MEMORY_ENV: Readonly<Record<string, string>>;
export const AUDIENCE: string;
export function operatorsSettings(service: string, env: Readonly<Record<string, string | undefined>>): Record<string, string>;
export function withOperatorsSettings(
  service: string,
  own: Record<string, string>,
  env: Readonly<Record<string, string | undefined>>,
): Record<string, string>;
export function environmentOf(
  service: string,
  world: {
    ports: Record<string, number>;
    database: (role: string) => string;
    at: (service: string) => string;
    amqpUrl: string;
    amqpAccounts?: Readonly<Record<string, string>>;
    issuers: readonly object[];
    personKeyFile: string;
    sessionKeyFile: string;
    publicUrl: string;
    issuerUrl?: string;
    issuerKeyFile?: string;
    demoMachineKeyFile?: string;
    auditKeyFile: (service: string) => string;
    notificationKeys: string;
    smtpUrl: string;
    demonstration: boolean;
  },
): Record<string, string>;
export const BROKER_CLIENTS: readonly string[];
export function brokerAccounts(adminUrl: string, passwords: Readonly<Record<string, string | undefined>>): Record<string, string>;
