import type { Environment, Layout } from './data-folder.mjs';

export function readSettingsFile(layout: Layout): Environment;
export function settingsOf(layout: Layout, env?: Environment): Environment;
