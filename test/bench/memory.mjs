import { readFileSync } from 'node:fs';

/** Resident memory of a process in MB, from /proc; NaN once it has ended, which is below no limit and stays in every maximum. */
export function residentMb(pid) {
  try {
    return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;
  } catch {
    return NaN;
  }
}
