export interface Layout {
  readonly root: string;
  readonly settingsFile: string;
  readonly contactsFile: string;
  readonly referralFolder: string;
  readonly lastBackupFile: string;
  readonly secrets: string;
  readonly passwordsFile: string;
  readonly personKeyFile: string;
  readonly sessionKeyFile: string;
  readonly issuerKeyFile: string;
  readonly clientSecretFile: string;
  readonly demoMachineKeyFile: string;
  readonly demoCasesPendingFile: string;
  readonly portsFile: string;
  readonly postgres: string;
  readonly rabbitmq: string;
  readonly logs: string;
  readonly mail: string;
  readonly files: string;
}
export type Environment = Readonly<Record<string, string | undefined>>;

export function defaultDataFolder(program: string, env: Environment): string;
export function dataLayout(env: Environment): Layout;
export function makeDataFolder(layout: Layout): void;
export function readPasswords(layout: Layout): Environment;
export function secretsOf(layout: Layout): Environment;
export function rememberSettings(layout: Layout, env: Environment): void;
export function refuseForgottenSettings(layout: Layout, env: Environment): void;
export function clearDataFolder(layout: Layout): void;
export function refuseMovedFolder(layout: Layout, env: Environment): void;
