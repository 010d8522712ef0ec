import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** Matches 127.0.0.1, ::1 and IPv4-mapped 127.0.0.1 in the kernel's notation. */
const LOOPBACK = /^(0100007F|0{24}01000000|0{16}FFFF00000100007F):/;
const LISTENS = '0A';

interface Listener {
  readonly program: string;
  readonly address: string;
  readonly isLoopback: boolean;
}

/** Returns an empty list on failure, because a process may exit while it is being read. */
function orEmpty<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch {
    return [];
  }
}

const allPids = (): number[] =>
  readdirSync('/proc')
    .map(Number)
    .filter((pid) => pid > 0);

const parentOf = (pid: number): number => Number(/\) \S (\d+)/.exec(readFileSync(`/proc/${String(pid)}/stat`, 'utf8'))?.[1]);

/** Returns the process and all its descendants. */
function processTreeOf(root: number): Set<number> {
  const parents = allPids().flatMap((pid) => orEmpty(() => [[pid, parentOf(pid)] as const]));
  const family = new Set([root]);
  // Iterating a Set also visits the members added during the loop.
  for (const member of family) for (const [pid, parent] of parents) if (parent === member) family.add(pid);
  return family;
}

const socketsOf = (pid: number): string[] => {
  const folder = `/proc/${String(pid)}/fd`;
  return orEmpty(() => readdirSync(folder)).flatMap((fd) =>
    orEmpty(() => [/^socket:\[(\d+)\]$/.exec(readlinkSync(`${folder}/${fd}`))?.[1] ?? '']),
  );
};

/** Lists the TCP addresses on which a process and its descendants listen. */
export function listenersOf(root: number): Listener[] {
  const owners = new Map([...processTreeOf(root)].flatMap((pid) => socketsOf(pid).map((socket) => [socket, pid] as const)));
  return ['/proc/net/tcp', '/proc/net/tcp6'].filter(existsSync).flatMap((table) =>
    readFileSync(table, 'utf8')
      .split('\n')
      .slice(1)
      .map((line) => line.trim().split(/\s+/))
      .flatMap(([, address = '', , state, , , , , , socket = '']) => {
        const owner = owners.get(socket);
        if (state !== LISTENS || owner === undefined) return [];
        const program = readFileSync(`/proc/${String(owner)}/cmdline`, 'utf8')
          .replaceAll('\0', ' ')
          .slice(-80);
        return [{ program, address, isLoopback: LOOPBACK.test(address) }];
      }),
  );
}
