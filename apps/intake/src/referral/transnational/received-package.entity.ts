import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A package from abroad. Only the encrypted envelope holds anything about the person. */
@Entity('referral_package')
export class ReceivedPackage {
  @PrimaryColumn('uuid', { name: 'inbox_id' })
  inboxId!: string;

  @Column('text')
  sender!: string;

  @Column('uuid', { name: 'package_id' })
  packageId!: string;

  @Column('text', { name: 'sender_name' })
  senderName!: string;

  @Column('text', { name: 'sender_country' })
  senderCountry!: string;

  @Column('text')
  mechanism!: string;

  @Column('text')
  organisation!: string;

  @Column('text')
  state!: 'received' | 'accepted' | 'declined' | 'revoked' | 'expired';

  @Column('jsonb', { nullable: true })
  envelope!: object | null;

  @Column('timestamptz', { name: 'received_at' })
  receivedAt!: Date;

  @Column('timestamptz', { name: 'expires_at' })
  expiresAt!: Date;

  @Column('timestamptz', { name: 'answered_at', nullable: true })
  answeredAt!: Date | null;

  @Column('timestamptz', { name: 'answer_sent_at', nullable: true })
  answerSentAt!: Date | null;

  @Column('uuid', { name: 'referral_id', nullable: true })
  referralId!: string | null;
}
