import { Injectable } from '@nestjs/common';
import type { FactName } from '@safeguard/contracts';
import { isShown, purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { isFactVisibleTo } from '../../person/facts/who-may-set.js';
import { correctableEntries, correctedEntries, isOwnRecentEntry } from '../../registration/revision/mistaken-entries.js';
import type { FactEntry } from '../../registration/revision/mistaken-entries.js';
import { historyOf } from '../../registration/revision/fact-correction.service.js';
import type { CorrectionsView, FactEntryView } from './corrections.dto.js';

const viewOf = ({ name, value, previous, made }: FactEntry): Pick<FactEntryView, keyof FactEntryView> => ({
  fact: name,
  entered: value ?? null,
  previous: previous ?? null,
  enteredAt: made.recordedAt.toISOString(),
});

/** Lists a case's entries in error with both values, and the entries that can still be marked as errors. */
@Injectable()
export class CorrectionsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  read(caller: Caller, caseRef: string): Promise<CorrectionsView> {
    return this.transactions.run(caller, async (tx) => {
      const { returnId, roles } = await requireVisibleCase(tx, caller, caseRef, 'return.read');
      const now = this.clock.now();
      const detail = { purpose: purposeOf(roles), what: 'timeline' };
      await recordAudit(tx, { action: 'return.read', caller, subject: caseRef, detail }, now);
      const history = await historyOf(tx, returnId);
      const isVisible = ({ name }: { readonly name: FactName }): boolean =>
        isShown('return.all-facts', roles) || isFactVisibleTo(name, roles);
      return {
        correctable: correctableEntries(history)
          .filter(isVisible)
          .map((entry) => ({ ...viewOf(entry), needsSeniorOfficer: !isOwnRecentEntry(entry, caller.userId, now) })),
        corrected: correctedEntries(history)
          .filter(isVisible)
          .map((entry) => ({ ...viewOf(entry), correctedAt: entry.correctedAt.toISOString() })),
      };
    });
  }
}
