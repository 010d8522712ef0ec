import { AuditLogConfig } from '@safeguard/audit';
import { IsOptional, IsString, IsUrl, Length, Matches } from 'class-validator';

const HTTP = { protocols: ['http', 'https'], require_tld: false, require_protocol: true };

/** Where evidence files lie and who looks at them first; part of intake's configuration. */
export class EvidenceFileConfig extends AuditLogConfig {
  /** Folder for evidence files, shared by all replicas. With a bucket, it holds only uploads in progress. Needed for uploads. */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_FILES_FOLDER?: string;
  /** A bucket of an S3-compatible store instead: its address with the bucket as path. */
  @IsOptional() @IsUrl(HTTP) readonly INTAKE_FILES_S3_URL?: string;
  /** Region of the bucket. */
  @IsString() @Length(1, 64) readonly INTAKE_FILES_S3_REGION: string = 'auto';
  /** File with the bucket's access key and secret, one a line. */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_FILES_S3_KEY_FILE?: string;
  /** `host:port` of a clamd that scans every upload. Without it, files are marked `not-scanned`. */
  @IsOptional() @Matches(/^(?:\[[0-9A-Fa-f:]+\]|[A-Za-z0-9.-]+):\d{1,5}$/) readonly INTAKE_CLAMD?: string;
}
