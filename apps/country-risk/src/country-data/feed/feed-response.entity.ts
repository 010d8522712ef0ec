import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A cached page from the last successful fetch. It is reused when the publisher responds with 304 Not Modified. */
@Entity('feed_response')
export class FeedResponse {
  @PrimaryColumn('text') source!: string;
  @PrimaryColumn('text', { name: 'address_digest' }) addressDigest!: string;
  @Column('text', { nullable: true }) etag!: string | null;
  @Column('text', { name: 'last_modified', nullable: true }) lastModified!: string | null;
  @Column('bytea') body!: Buffer;
}
