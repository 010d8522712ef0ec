/** Options of an `LRUCache` of so many entries. Counted by size, not by `max`: that takes the memory of all of them at once, also of a service with nothing to do. */
export const roomFor = (most: number) => ({ maxSize: most, sizeCalculation: () => 1 });
