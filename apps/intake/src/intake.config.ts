import { IsIn, IsOptional, IsString, IsUrl, Length, Matches } from 'class-validator';
import { EvidenceFileConfig } from './documents/evidence-file/evidence-file.config.js';

const POSTGRES = { protocols: ['postgres', 'postgresql'], require_tld: false };

export class IntakeConfig extends EvidenceFileConfig {
  /**
   * Connection as `intake_acts`, the role that serves requests and records case actions. It cannot write projections
   * (docs/development/database.md).
   */
  @IsUrl(POSTGRES) readonly DATABASE_URL!: string;
  /** Connection as `intake_projections`, the role of message consumers. It cannot record case actions. */
  @IsUrl(POSTGRES) readonly INTAKE_PROJECTIONS_DATABASE_URL!: string;
  /** Connection as `intake_worker`, the role of background work across organisations. No request uses it. */
  @IsUrl(POSTGRES) readonly INTAKE_WORKER_DATABASE_URL!: string;
  @IsUrl({ protocols: ['amqp', 'amqps'], require_tld: false }) readonly AMQP_URL!: string;
  @IsString() readonly OIDC_ISSUERS!: string;
  /** Connection as `intake_keys_app` to the key store, a separate database with short-lived backups. */
  @IsUrl(POSTGRES) readonly INTAKE_KEYS_DATABASE_URL!: string;
  /**
   * File of base64 wrapping keys of 32 random bytes, one per line. The first key is used for wrapping, and any of the keys for unwrapping.
   */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_PERSON_KEY_FILE?: string;
  /** The wrapping keys themselves, instead of a file. */
  @IsOptional() @IsString() @Length(44, 4096) readonly INTAKE_PERSON_KEYS?: string;
  /** Mount of a transit engine (HashiCorp Vault, OpenBao) that wraps keys instead: `https://vault.example:8200/v1/transit`. */
  @IsOptional() @IsUrl({ protocols: ['http', 'https'], require_tld: false }) readonly INTAKE_TRANSIT_URL?: string;
  /** Name of the transit key, which must be an AEAD type. */
  @IsOptional() @Matches(/^[\w.-]{1,128}$/) readonly INTAKE_TRANSIT_KEY?: string;
  /** File with the transit token. It is read for every request, so an agent can renew it. */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_TRANSIT_TOKEN_FILE?: string;
  /** Whether an approval that rests on unverified third-party evidence needs a senior officer's second signature. */
  @IsIn(['true', 'false']) readonly INTAKE_UNVERIFIED_NEEDS_SECOND_SIGNATURE: string = 'false';
  /** Set to the same value as in the gateway. Requests for evidence take the authority's name from this setting. */
  @IsOptional() @IsString() @Length(2, 100_000) readonly GATEWAY_ORGANISATION_NAMES?: string;
  /** How to reach the independent monitor, as printed in decision letters: name, telephone, e-mail address. */
  @IsOptional() @IsString() @Length(3, 500) readonly INTAKE_MONITOR_CONTACT?: string;
  /** YAML file with helplines, and each authority's duty number and complaints body. Without it, no card is issued. */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_CONTACTS_FILE?: string;
  /** Folder with `installation.yaml`, which names the referral mechanisms in use. Without it, referrals are switched off. */
  @IsOptional() @IsString() @Length(1, 1024) readonly INTAKE_REFERRAL_FOLDER?: string;
}
