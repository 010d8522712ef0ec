import type { Layout } from './data-folder.mjs';

export function prepareDatabases(layout: Layout, url: string): Promise<void>;
export function prepareQueues(url: string): Promise<void>;
