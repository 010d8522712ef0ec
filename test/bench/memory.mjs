import { readFileSync } from 'node:fs';

/** Resident memory of a process in MB, from /proc; NaN once it has ended, which is below no limit and stays in every maximum. */
export function residentMb(pid) {
  try {
    return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;
  } catch {
    return NaN;
  }
}

/** Samples the resident memory of every service ten times a second; the peaks by name. */
export function watchMemory(pids) {
  const peaks = Object.fromEntries(Object.keys(pids).map((name) => [name, 0]));
  const timer = setInterval(() => {
    for (const [name, pid] of Object.entries(pids)) peaks[name] = Math.max(peaks[name], residentMb(pid));
  }, 100);
  return () => {
    clearInterval(timer);
    return peaks;
  };
}
