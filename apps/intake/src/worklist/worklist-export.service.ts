import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, invalidField } from '@safeguard/platform';
import { writeWorkbook } from '@safeguard/uploads';
import { ReturnListService } from '../casework/returns/return-list.service.js';
import type { WorklistExportQuery } from './worklist-export.dto.js';
import { worklistTable } from './worklist-table.js';

const MAX_CASES = 10_000;

/** Exports the worklist as a workbook. The audit log names every exported case. */
@Injectable()
export class WorklistExportService {
  constructor(
    private readonly transactions: Transactions,
    private readonly lists: ReturnListService,
    private readonly clock: Clock,
  ) {}

  /** Throws 422 `invalid-fields` if the filter matches too many cases. */
  async workbook(caller: Caller, { language = 'en', ...filter }: WorklistExportQuery): Promise<Buffer> {
    const cases = await this.lists.listForExport(caller, { ...filter, language }, MAX_CASES);
    if (cases === undefined) throw invalidField('?state', 'size', `must leave at most ${String(MAX_CASES)} cases: narrow the filter`);
    const entry = { action: 'return.export', caller, subject: caller.organisation, detail: { cases: cases.length } };
    await this.transactions.run(caller, (tx) => recordAudit(tx, entry, this.clock.now()));
    const { header, rows } = worklistTable(cases, language, caller.roles.includes('monitor'));
    return writeWorkbook(header, rows);
  }
}
