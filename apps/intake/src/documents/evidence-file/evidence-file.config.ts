import { AuditLogConfig } from '@safeguard/audit';
import { IsOptional, IsString, IsUrl, Length, Matches } from 'class-validator';

const HTTP = { protocols: ['http', 'https'], require_tld: false, require_protocol: true };

/** The part of intake's configuration that sets where evidence files are stored and how they are scanned. */
export class EvidenceFileConfig extends AuditLogConfig {
  /** Folder for evidence files, shared by all replicas. With a bucket, it holds only uploads in progress. Needed for uploads. */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_FILES_FOLDER?: string;
  /** An S3-compatible bucket to use instead of the folder. Give the store's URL with the bucket as its path. */
  @IsOptional() @IsUrl(HTTP) readonly INTAKE_FILES_S3_URL?: string;
  /** Region of the bucket. */
  @IsString() @Length(1, 64) readonly INTAKE_FILES_S3_REGION: string = 'auto';
  /** File with the bucket's access key and secret, one per line. */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_FILES_S3_KEY_FILE?: string;
  /** `host:port` of a clamd that scans every upload. Without it, files are marked `not-scanned`. */
  @IsOptional() @Matches(/^(?:\[[0-9A-Fa-f:]+\]|[A-Za-z0-9.-]+):\d{1,5}$/) readonly INTAKE_CLAMD?: string;
}
