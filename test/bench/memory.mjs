import { readFileSync } from 'node:fs';

/** Resident memory of a process in MB, from /proc; 0 once it has ended. */
export function residentMb(pid) {
  try {
    return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024;
  } catch {
    return 0;
  }
}
