/**
 * Returns the options of an `LRUCache` with this many entries. It counts by size, because `max` allocates all memory at once, even in an
 * idle service.
 */
export const lruCapacity = (maxEntries: number) => ({ maxSize: maxEntries, sizeCalculation: () => 1 });
