import { ApiProperty } from '@nestjs/swagger';

/** Set-up information from the command that started the services. Under Compose and Kubernetes, both states are `unknown`. */
export class InstallationView {
  /** `missing`: mail is only saved in the data folder. */
  @ApiProperty({ enum: ['set', 'missing', 'unknown'] }) mailServer!: 'set' | 'missing' | 'unknown';
  /** `recent`: within 26 hours. */
  @ApiProperty({ enum: ['recent', 'missing', 'unknown'] }) backup!: 'recent' | 'missing' | 'unknown';
}
