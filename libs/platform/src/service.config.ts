import { Type } from 'class-transformer';
import { IsIn, IsInt, IsIP, IsOptional, Max, Min } from 'class-validator';

/** The settings that every process reads. Each service adds its own class. */
export class ServiceConfig {
  /** Port to listen on. Each service has its own default. */
  @IsOptional() @Type(() => Number) @IsInt() @Min(0) @Max(65_535) readonly PORT?: number;
  /** Address to listen on. Only the gateway and the issuer should be reachable from outside. */
  @IsIP() readonly HOST: string = '127.0.0.1';
  /** `fatal`, `error`, `warn`, `info`, `debug`, `trace` or `silent`. */
  @IsIn(['fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent'])
  readonly LOG_LEVEL: string = process.env['NODE_ENV'] === 'test' ? 'error' : 'info';
  /** How long a shutdown waits for running work. */
  @Type(() => Number) @IsInt() @Min(1) @Max(600) readonly STOP_GRACE_SECONDS: number = 25;
}
