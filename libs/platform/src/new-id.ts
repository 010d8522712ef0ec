import { v7 } from 'uuid';

/**
 * Returns a version 7 UUID, so that consecutive ids are adjacent in an index. Passing the time makes the remaining bits random instead of a
 * counter.
 */
export const newId = (): string => v7({ msecs: Date.now() });
