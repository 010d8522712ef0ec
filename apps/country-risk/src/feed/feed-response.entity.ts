import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A page of the last successful fetch. It is read again when the publisher answers 304 Not Modified. */
@Entity('feed_response')
export class FeedResponse {
  @PrimaryColumn('text') source!: string;
  @PrimaryColumn('text', { name: 'address_digest' }) addressDigest!: string;
  @Column('text', { nullable: true }) etag!: string | null;
  @Column('text', { name: 'last_modified', nullable: true }) lastModified!: string | null;
  @Column('bytea') body!: Buffer;
}
