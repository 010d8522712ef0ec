import { IsOptional, IsUrl } from 'class-validator';

const WEB = { protocols: ['http', 'https'], require_protocol: true, require_tld: false, allow_underscores: true };

/** The OpenTelemetry SDK reads its other variables itself. */
export class TracingConfig {
  /** An OTLP/HTTP collector, such as `http://collector:4318`. Turns on [tracing](../../operations/monitoring.md#traces). */
  @IsOptional() @IsUrl(WEB) readonly OTEL_EXPORTER_OTLP_ENDPOINT?: string;
  /** The full address for traces, if it is not `/v1/traces` at that collector. Also turns on tracing. */
  @IsOptional() @IsUrl(WEB) readonly OTEL_EXPORTER_OTLP_TRACES_ENDPOINT?: string;
}
