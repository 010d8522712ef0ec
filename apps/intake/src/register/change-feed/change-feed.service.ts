import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { decodeSerial, encodeCursor, recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, invalidField } from '@safeguard/platform';
import { writeWorkbook } from '@safeguard/uploads';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { FEED_PAGE, MOST_IN_WORKBOOK } from './change-feed.dto.js';
import type { ChangeFeedQuery, ChangeFeedView, ChangeWorkbookQuery } from './change-feed.dto.js';
import { appendChanges, dueApprovals, feedPage } from './change-feed.queries.js';
import { changeTable } from './change-table.js';

/** Tells an authority's register which of its cases have changed. The feed contains no identities and no reasons. */
@Injectable()
export class ChangeFeedService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly clock: Clock,
  ) {}

  async read(caller: Caller, { after, limit = FEED_PAGE }: ChangeFeedQuery): Promise<ChangeFeedView> {
    const { organisation } = caller;
    const position = decodeSerial(after) ?? '0';
    await this.deriveDueApprovals(caller);
    const rows = await this.transactions.run(caller, async (tx) => {
      let page = await feedPage(tx, organisation, position, limit);
      // Looks for new changes only once the client has caught up, because the comparison reads all of the authority's cases.
      if (page.length < limit) {
        await appendChanges(tx, organisation);
        page = await feedPage(tx, organisation, position, limit);
      }
      const entry = { action: 'return-change.read', caller, subject: organisation, detail: { cases: page.length } };
      if (page.length > 0) await recordAudit(tx, entry, this.clock.now());
      return page;
    });
    const items = rows.map(({ caseRef, fileNumbers, state, position: its }) => ({
      caseRef,
      fileNumbers,
      state: state ?? 'transferred',
      approvalValid: state === 'approved',
      cursor: encodeCursor([its]),
    }));
    return { items, cursor: items.at(-1)?.cursor ?? encodeCursor([position]), more: items.length === limit };
  }

  /**
   * Builds the workbook. Throws 422 `invalid-fields` if the changes do not fit and the caller set no limit, so that a workbook is never
   * truncated unnoticed.
   */
  async workbook(caller: Caller, { limit, language = 'en', ...from }: ChangeWorkbookQuery): Promise<Buffer> {
    const { items } = await this.read(caller, { ...from, limit: limit ?? MOST_IN_WORKBOOK + 1 });
    if (items.length > MOST_IN_WORKBOOK) {
      const detail = `is required for more than ${String(MOST_IN_WORKBOOK)} cases: set it, and continue after the last row’s cursor`;
      throw invalidField('?limit', 'size', detail);
    }
    const { header, rows } = changeTable(items, language);
    return writeWorkbook(header, rows);
  }

  /** Re-derives due approvals, so that an approval that has just expired is not listed as valid, even while the worker is behind. */
  private async deriveDueApprovals(caller: Caller): Promise<void> {
    await this.transactions.run(caller, async (tx) => {
      const now = this.clock.now();
      const due = await dueApprovals(tx, caller.organisation, now);
      if (due.length > 0) await this.states.rederive(tx, due, now);
    });
  }
}
