import { plainToInstance } from 'class-transformer';
import { getMetadataStorage, ValidateBy, validateSync } from 'class-validator';

/** Fails the start. It names variables and rules but never values, which may be secrets. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
  constructor(readonly problems: readonly string[]) {
    super(`configuration is not usable: ${problems.join('; ')}`);
  }
}

/** Reads the variables a class declares (those with a class-validator rule), checks them and freezes the result. Empty counts as absent. */
export function loadConfig<T extends object>(configClass: new () => T, env: NodeJS.ProcessEnv = process.env): Readonly<T> {
  const rules = getMetadataStorage().getTargetValidationMetadatas(configClass, '', true, false);
  const names = [...new Set(rules.map((rule) => rule.propertyName))];
  const given = Object.fromEntries(names.filter((name) => env[name] !== undefined && env[name] !== '').map((name) => [name, env[name]]));
  const config = plainToInstance(configClass, given, { exposeDefaultValues: true });
  const problems = validateSync(config, { forbidUnknownValues: true }).map(
    (error) =>
      `${error.property} breaks ${Object.keys(error.constraints ?? { nested: '' }).join(', ')}${error.property in given ? '' : ' (it is not set)'}`,
  );
  if (problems.length > 0) throw new ConfigError(problems);
  return Object.freeze(config);
}

/**
 * Validates a worker's interval. Only tests, which run the work themselves, may set 0. That disables the worker without failing health
 * checks.
 */
export const IsPositiveOutsideTests = (): PropertyDecorator =>
  ValidateBy({
    name: 'isPositive',
    validator: { validate: (value: number) => value > 0 || (value === 0 && process.env['NODE_ENV'] === 'test') },
  });
