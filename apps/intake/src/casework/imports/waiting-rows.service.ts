import { Injectable } from '@nestjs/common';
import { isAllowedIn } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { jobNotFound, JobStore } from '../jobs/job-store.service.js';
import type { ReadRowView } from './import.dto.js';
import { waitingRows } from './import.queries.js';
import type { WaitingRow } from './import.queries.js';
import type { AcceptedRow } from './read-row.js';

/** Enough to see that a column was taken for another. */
const SHOWN = 5;

type OpenedRow = AcceptedRow & { readonly row: number };

/** Accepted rows of a file that was read and is not registered yet: sealed under the key of their job. */
@Injectable()
export class WaitingRows {
  constructor(
    private readonly transactions: Transactions,
    private readonly jobs: JobStore,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  async open(jobId: string, rows: readonly WaitingRow[]): Promise<OpenedRow[]> {
    if (rows.length === 0) return [];
    const jobKey = await this.vault.jobKey(jobId);
    return rows.map(({ row, sealed }) => ({
      ...(this.vault.openRow(jobKey, `job-row:${jobId}:${String(row)}`, sealed) as AcceptedRow),
      row,
    }));
  }

  /** The first of a previewed file as they were understood. They say who somebody is: opening them is on record. */
  async first(caller: Caller, jobId: string): Promise<ReadRowView[]> {
    // Who may read an identity on some case of the authority sees nothing of a file for that.
    if (!isAllowedIn('own', caller.roles, 'return.import')) throw jobNotFound();
    const waiting = (): Promise<WaitingRow[]> =>
      this.transactions.run(caller, async (tx) =>
        (await this.jobs.required(tx, jobId)).status === 'previewed' ? waitingRows(tx, jobId, SHOWN) : [],
      );
    const rows = await this.open(jobId, await waiting()).catch(async (error: unknown) => {
      // A colleague may just have cancelled it, which destroys its key.
      if ((await waiting()).length > 0) throw error;
      return [];
    });
    if (rows.length === 0) return [];
    const entry = {
      action: 'return.read-identity',
      caller,
      subject: jobId,
      detail: { purpose: 'safeguard-review', what: 'import' },
    } as const;
    await this.transactions.run(caller, (tx) => recordAudit(tx, entry, this.clock.now()));
    return rows.map(viewOf);
  }
}

const viewOf = ({ row, input: { facts, persons, travelWindow, externalReferences } }: OpenedRow): ReadRowView => ({
  ...{ row, facts, persons, travelWindow },
  // A row without a number of its own is known by what it says.
  externalReferences: externalReferences
    .filter(({ system }) => !system.startsWith('import:'))
    .map(({ system, number }) => ({ system, number })),
});
