export interface Lock {
  packages: Record<string, object>;
}
export function readLock(root: string): Lock;
export function withoutTools(lock: Lock): Lock;
