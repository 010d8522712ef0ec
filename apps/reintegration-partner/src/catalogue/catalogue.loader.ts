import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseCatalogue } from './service-catalogue.js';
import type { ServiceCatalogue } from './service-catalogue.js';

/**
 * Returns the path of one of this service's data files. It works from the source tree and from `dist/`, because the app's folder is above
 * the code in both.
 */
export function dataFile(path: string): string {
  for (let folder = dirname(fileURLToPath(import.meta.url)); ; folder = dirname(folder)) {
    const candidate = join(folder, 'apps', 'reintegration-partner', path);
    if (existsSync(candidate)) return candidate;
    if (dirname(folder) === folder) throw new Error(`apps/reintegration-partner/${path} is not there`);
  }
}

export function loadCatalogue(): ServiceCatalogue {
  const path = 'catalogue/services.yaml';
  return parseCatalogue(readFileSync(dataFile(path), 'utf8'), path);
}
