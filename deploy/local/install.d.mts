export const REPOSITORY: string;
export const IS_PACKAGE: boolean;
export function installIsCurrent(root?: string): boolean;
export class InstallRefused extends Error {}
export function install(root?: string): Promise<void>;
export function sourcesDigest(root?: string): string;
export function buildIsCurrent(root?: string): boolean;
export function build(root?: string): Promise<void>;
