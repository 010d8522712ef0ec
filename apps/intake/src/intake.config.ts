import { IsOptional, IsString, IsUrl, Length, Matches } from 'class-validator';
import { EvidenceFileConfig } from './documents/evidence-file/evidence-file.config.js';

const POSTGRES = { protocols: ['postgres', 'postgresql'], require_tld: false };

export class IntakeConfig extends EvidenceFileConfig {
  /** Role `intake_acts`: answers requests, records acts, writes no projections (design 10, ruling 18). */
  @IsUrl(POSTGRES) readonly DATABASE_URL!: string;
  /** Role `intake_projections`: the consumers; records no acts. */
  @IsUrl(POSTGRES) readonly INTAKE_PROJECTIONS_DATABASE_URL!: string;
  /** Role `intake_worker`: crosses organisations, has no way in from HTTP. */
  @IsUrl(POSTGRES) readonly INTAKE_WORKER_DATABASE_URL!: string;
  @IsUrl({ protocols: ['amqp', 'amqps'], require_tld: false }) readonly AMQP_URL!: string;
  @IsString() readonly OIDC_ISSUERS!: string;
  /** Role `intake_keys_app` of the key store, a database of its own with short-lived backups of its own (design 10, ruling 20). */
  @IsUrl(POSTGRES) readonly INTAKE_KEYS_DATABASE_URL!: string;
  /** File with the keys that wrap every case's key: base64 lines of 32 random bytes, the first wraps. In neither database. */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_PERSON_KEY_FILE?: string;
  /** The same lines from the environment. */
  @IsOptional() @IsString() @Length(44, 4096) readonly INTAKE_PERSON_KEYS?: string;
  /** Or a transit engine (HashiCorp Vault, OpenBao) that wraps them: its mount, `https://vault.example:8200/v1/transit`. */
  @IsOptional() @IsUrl({ protocols: ['http', 'https'], require_tld: false }) readonly INTAKE_TRANSIT_URL?: string;
  /** Name of our key there, of an AEAD type. */
  @IsOptional() @Matches(/^[\w.-]{1,128}$/) readonly INTAKE_TRANSIT_KEY?: string;
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_TRANSIT_TOKEN_FILE?: string;
}
