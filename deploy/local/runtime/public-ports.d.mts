import type { Environment, Layout } from './data-folder.mjs';

export class PortRefused extends Error {}
export function claimPublicPorts(
  layout: Layout,
  env: Environment,
  warn: (message: string) => void,
): Promise<{ gateway: number; issuer: number }>;
