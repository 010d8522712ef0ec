import type { KeyObject } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { HOUR_MS } from '@safeguard/contracts';
import { syncFolder, writeWhole } from '@safeguard/platform';
import { EMPTY_ROOT } from '../merkle/hash.js';
import { isConsistent } from '../merkle/proof.js';
import { parseCheckpoint } from '../note/checkpoint.js';
import type { Checkpoint } from '../note/checkpoint.js';
import { cosign } from '../note/cosignature.js';
import { parseNote } from '../note/note.js';
import type { VerifierKey } from '../note/verifier-key.js';
import { readSigned } from '../verify/check-checkpoint.js';
import { parseSubmission } from './submission.js';

export interface WitnessAnswer {
  readonly status: number;
  readonly text: string;
  readonly type?: string;
}

/** So long after the log grew, a replica may still bring the checkpoint before. */
const LATE_MS = 30_000;
const SHORTER_EVERY_MS = HOUR_MS;

const refusal = (status: number, text: string): WitnessAnswer => ({ status, text: `${text}\n` });
/** What the witness has: the log has to begin there. */
const sizeOf = ({ size }: Checkpoint): WitnessAnswer => ({ status: 409, text: `${String(size)}\n`, type: 'text/x.tlog.size' });

/**
 * Whoever oversees keeps the newest checkpoint of each log in a folder of theirs, and cosigns it when the log only grew since the one
 * before (C2SP tlog-witness). What does not go together with it is kept too.
 */
export class Witness {
  private last: Promise<unknown> = Promise.resolve();
  /** By origin, in milliseconds. */
  private readonly grownAt = new Map<string, number>();
  private readonly shorterAt = new Map<string, number>();

  constructor(
    private readonly folder: string,
    private readonly logs: readonly VerifierKey[],
    private readonly key: VerifierKey,
    private readonly privateKey: KeyObject,
    /** Told the name of each file that somebody should look at. */
    private readonly onKept: (name: string) => void,
  ) {}

  /** One after the other: between the comparison and the keeping nothing else is kept. */
  add(submitted: string, at: Date): Promise<WitnessAnswer> {
    const answer = this.last.then(() => this.check(submitted, at));
    this.last = answer.catch(() => undefined);
    return answer;
  }

  private async check(submitted: string, at: Date): Promise<WitnessAnswer> {
    const submission = parseSubmission(submitted);
    const text = parseNote(submission?.note ?? '')?.text;
    const origin = parseCheckpoint(text ?? '')?.origin;
    if (submission === undefined || text === undefined || origin === undefined)
      return refusal(400, 'This is no checkpoint with its proof.');
    const { old, path, note } = submission;
    if (!this.logs.some(({ name }) => name === origin)) return refusal(404, 'This log is not watched here.');
    const offered = readSigned(note, this.logs);
    if (offered === undefined) return refusal(403, 'The log has not signed it.');
    const kept = (await this.kept(origin)) ?? { origin, size: 0, root: EMPTY_ROOT };
    if (offered.size < kept.size) await this.keepShorter(origin, note, at.getTime());
    if (old > offered.size) return refusal(400, 'The old size is larger than the new one.');
    if (old !== kept.size) return sizeOf(kept);
    if (!isConsistent(kept, offered, path)) return this.refuse(kept, offered, note);
    await this.keep(fileOf(origin), note);
    if (offered.size > kept.size) this.grownAt.set(origin, at.getTime());
    return { status: 200, text: `${cosign(text, this.key, this.privateKey, at)}\n` };
  }

  /** Anybody can send a true checkpoint with a false proof: only two roots of one size prove by themselves, and nothing replaces them. */
  private async refuse(kept: Checkpoint, { origin, size, root }: Checkpoint, note: string): Promise<WitnessAnswer> {
    const isFork = size === kept.size && !root.equals(kept.root);
    if (isFork || size > kept.size) {
      const name = `${fileOf(origin)}.${isFork ? 'rewritten' : 'unproven'}-${String(size)}-${root.toString('hex', 0, 8)}`;
      await this.keep(name, note);
      this.onKept(name);
    }
    return refusal(422, isFork ? 'The log had another root at this size.' : 'The proof does not show that the log only grew.');
  }

  /** A log that was cut back, or an old checkpoint that anybody sent again: so one file for each log, and once an hour. */
  private async keepShorter(origin: string, note: string, now: number): Promise<void> {
    const since = (times: ReadonlyMap<string, number>): number => now - (times.get(origin) ?? -Infinity);
    if (since(this.grownAt) < LATE_MS || since(this.shorterAt) < SHORTER_EVERY_MS) return;
    const name = `${fileOf(origin)}.shorter`;
    await this.keep(name, note);
    this.shorterAt.set(origin, now);
    this.onKept(name);
  }

  private async kept(origin: string): Promise<Checkpoint | undefined> {
    const note = await readFile(join(this.folder, fileOf(origin)), 'utf8').catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
      throw error;
    });
    if (note === undefined) return undefined;
    const checkpoint = readSigned(note, this.logs);
    if (checkpoint === undefined) throw new Error(`${fileOf(origin)} is not signed by its log any more`);
    return checkpoint;
  }

  /** On disk before anything is answered: a witness that forgot what it signed would sign another past too. */
  private async keep(name: string, note: string): Promise<void> {
    const made = await mkdir(this.folder, { recursive: true });
    if (made !== undefined) await syncFolder(dirname(made));
    await writeWhole(join(this.folder, name), note, { replaces: true });
  }
}

const fileOf = (origin: string): string => `${encodeURIComponent(origin)}.checkpoint`;
