import { Type } from 'class-transformer';
import { IsIn, IsInt, IsOptional, IsUrl, Max, Min } from 'class-validator';

const WEB = { protocols: ['http', 'https'], require_protocol: true, require_tld: false, allow_underscores: true };
const SAMPLERS = ['always_on', 'always_off', 'traceidratio'].flatMap((name) => [name, `parentbased_${name}`]);

/** The exporter reads its other variables itself, such as `OTEL_EXPORTER_OTLP_HEADERS`. */
export class TracingConfig {
  /** An OTLP/HTTP collector, such as `http://collector:4318`. Turns on [tracing](../../operations/monitoring.md#traces). */
  @IsOptional() @IsUrl(WEB) readonly OTEL_EXPORTER_OTLP_ENDPOINT?: string;
  /** The full address for traces, if it is not `/v1/traces` at that collector. Also turns on tracing. */
  @IsOptional() @IsUrl(WEB) readonly OTEL_EXPORTER_OTLP_TRACES_ENDPOINT?: string;
  /** `always_on`, `always_off` or `traceidratio`. With `parentbased_` in front, a caller's choice to keep a trace prevails. */
  @IsIn(SAMPLERS) readonly OTEL_TRACES_SAMPLER: string = 'parentbased_always_on';
  /** The share of traces that `traceidratio` keeps. */
  @Type(() => Number) @Min(0) @Max(1) readonly OTEL_TRACES_SAMPLER_ARG: number = 1;
  /** How many milliseconds spans are collected before they are sent. */
  @Type(() => Number) @IsInt() @Min(0) readonly OTEL_BSP_SCHEDULE_DELAY: number = 5_000;
}
