import type { paths } from './schema.js';

type Version<Parameters> = Parameters extends { header: object } ? { version: number } : { version?: number | undefined };

type Versioned<Operation> = Operation extends { parameters: infer Parameters extends { header?: unknown } }
  ? [NonNullable<Parameters['header']>] extends [never]
    ? Operation
    : 'If-Match' extends keyof NonNullable<Parameters['header']>
      ? Omit<Operation, 'parameters'> & { parameters: Omit<Parameters, 'header'> & Version<Parameters> }
      : Operation
  : Operation;

/**
 * The API's routes, with a `version` parameter in place of each `If-Match` header. Pass the version that the user has read. The client
 * never takes it from its cache, which may hold changes that the user has not seen.
 */
export type VersionedPaths = { [Path in keyof paths]: { [Method in keyof paths[Path]]: Versioned<paths[Path][Method]> } };
