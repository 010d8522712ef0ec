import { Type } from 'class-transformer';
import { IsInt, Max, Min } from 'class-validator';

/** Eight connections are enough for two cores. More only queue in the database. */
export class PoolConfig {
  /** Database connections per pool, at least 4. Intake has two such pools and 6 further connections. Gateway and issuer always use 4. */
  @Type(() => Number) @IsInt() @Min(4) @Max(200) readonly DATABASE_POOL_SIZE: number = 8;
}
