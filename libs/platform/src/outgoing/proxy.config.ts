import { IsOptional, IsString } from 'class-validator';

/** The lower-case spellings count too. */
export class ProxyConfig {
  /** [Proxy](../../operations/network.md) for outgoing HTTPS calls, such as `http://proxy.example:3128`. */
  @IsOptional() @IsString() readonly HTTPS_PROXY?: string;
  /** Proxy for outgoing HTTP calls, and for HTTPS if `HTTPS_PROXY` is not set. */
  @IsOptional() @IsString() readonly HTTP_PROXY?: string;
  /** Comma-separated host names that are reached directly, with their subdomains. Loopback is always reached directly. */
  @IsOptional() @IsString() readonly NO_PROXY?: string;
  @IsOptional() @IsString() readonly https_proxy?: string;
  @IsOptional() @IsString() readonly http_proxy?: string;
  @IsOptional() @IsString() readonly no_proxy?: string;
}
