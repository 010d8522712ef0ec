export const REPOSITORY: string;
export const IS_PACKAGE: boolean;
export const WITHOUT_TOOLS: { tools: false };
export function installIsCurrent(root?: string, options?: { tools: boolean }): boolean;
export class InstallRefused extends Error {}
export function install(root?: string, options?: { tools: boolean }): Promise<void>;
export function sourcesDigest(root?: string): string;
export function buildIsCurrent(root?: string): boolean;
export function build(root?: string): Promise<void>;
