import { Type } from 'class-transformer';
import { IsInt, IsUrl, Max, Min } from 'class-validator';
import { ConfigError, loadConfig } from './config.js';

class ExampleConfig {
  @IsUrl({ protocols: ['postgres'], require_tld: false }) readonly DATABASE_URL!: string;
  @Type(() => Number) @IsInt() @Min(1) @Max(100) readonly EXAMPLE_DAYS: number = 30;
}
const DATABASE_URL = 'postgres://someone:secret@localhost:5432/x';

test('reads the declared variables, fills in defaults, ignores other variables and freezes the result', () => {
  const config = loadConfig(ExampleConfig, { DATABASE_URL, EXAMPLE_DAYS: '', OTHER: '1' });
  expect(config).toEqual({ DATABASE_URL, EXAMPLE_DAYS: 30 });
  expect(Object.isFrozen(config)).toBe(true);
  expect(loadConfig(ExampleConfig, { DATABASE_URL, EXAMPLE_DAYS: '7' }).EXAMPLE_DAYS).toBe(7);
});

test('a bad value fails the start and names the variable and the rule, but not the value', () => {
  const load = () => loadConfig(ExampleConfig, { DATABASE_URL: 'mysql://someone:secret@x', EXAMPLE_DAYS: 'many' });
  expect(load).toThrow(ConfigError);
  expect(load).toThrow(/DATABASE_URL breaks isUrl.*EXAMPLE_DAYS breaks/);
  expect(load).not.toThrow(/secret|many/);
  expect(() => loadConfig(ExampleConfig, {})).toThrow(/DATABASE_URL breaks isUrl \(it is not set\)/);
});
