import { Column, Entity, PrimaryColumn } from 'typeorm';

/** One user's temporary access to the identities of a case. */
@Entity('emergency_access')
export class EmergencyAccess {
  @PrimaryColumn('uuid', { name: 'emergency_access_id' })
  emergencyAccessId!: string;

  @Column('uuid', { name: 'return_id' })
  returnId!: string;

  @Column('text', { name: 'user_id' })
  userId!: string;

  @Column('text')
  role!: string;

  @Column('timestamptz', { name: 'opened_at' })
  openedAt!: Date;

  @Column('timestamptz', { name: 'expires_at' })
  expiresAt!: Date;

  @Column('uuid', { name: 'act_id' })
  actId!: string;
}
