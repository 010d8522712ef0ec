import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { once } from 'node:events';
import { Problem } from '@safeguard/platform';

/** The timeout for a response from the scanner. Scanning a large PDF takes several seconds. */
const TIMEOUT_MS = 60_000;
const MAX_ANSWER = 4_096;

const unavailable = (cause: unknown): Problem =>
  Object.assign(
    new Problem('scanner-unavailable', 503, 'The virus scanner is not responding, so the file was not stored. Try again later.'),
    {
      cause,
    },
  );

/** Streams one file to clamd with `INSTREAM`: length-prefixed pieces, followed by an empty one. */
export class Scan {
  private answer = '';
  private failure: unknown;
  private readonly ended: Promise<void>;

  constructor(private readonly socket: Socket) {
    socket.setTimeout(TIMEOUT_MS, () => socket.destroy(new Error('clamd is silent')));
    socket.on('error', (error) => (this.failure = error));
    socket.on('data', (bytes: Buffer) => {
      this.answer = (this.answer + bytes.toString('latin1')).slice(0, MAX_ANSWER);
    });
    this.ended = new Promise((resolve) => socket.once('close', () => resolve()));
    socket.write('zINSTREAM\0');
  }

  /** Waits if the scanner cannot keep up. */
  async write(bytes: Uint8Array): Promise<void> {
    if (bytes.length === 0 || this.socket.destroyed || this.answer !== '') return;
    const length = Buffer.alloc(4);
    length.writeUInt32BE(bytes.length);
    this.socket.write(length);
    if (!this.socket.write(bytes)) await Promise.race([once(this.socket, 'drain').catch(() => undefined), this.ended]);
  }

  /**
   * Returns whether the file is clean. Throws `scanner-unavailable` (503) for any scanner response other than "clean" or "found", because
   * an unscanned file must not count as clean.
   */
  async isClean(): Promise<boolean> {
    if (!this.socket.destroyed) this.socket.end(Buffer.alloc(4));
    await this.ended;
    const answer = this.answer.replace(/\0.*$/s, '').trim();
    if (/^stream: OK$/.test(answer)) return true;
    if (/^stream: .+ FOUND$/.test(answer)) return false;
    throw unavailable(this.failure ?? new Error('clamd answered something else'));
  }

  abandon(): void {
    this.socket.destroy();
  }
}

/** Connects to clamd, if one is configured. */
export class VirusScanner {
  /** The address is `host:port`. Without one, files are stored as not scanned. */
  constructor(private readonly address: string | undefined) {}

  async begin(): Promise<Scan | undefined> {
    if (this.address === undefined) return undefined;
    const at = this.address.lastIndexOf(':');
    const socket = connect({ host: this.address.slice(0, at).replace(/^\[|\]$/g, ''), port: Number(this.address.slice(at + 1)) });
    try {
      await once(socket, 'connect', { signal: AbortSignal.timeout(5_000) });
    } catch (error) {
      socket.destroy();
      throw unavailable(error);
    }
    return new Scan(socket);
  }
}
