import { Injectable } from '@nestjs/common';
import type { CitationAnswer, CitationQuestion } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { BriefService } from '../brief/brief.service.js';
import { citedSource } from '../report/cited-source.js';
import { PassageService } from '../report/passage.service.js';

@Injectable()
export class CitationService {
  constructor(
    private readonly transactions: Transactions,
    private readonly passages: PassageService,
    private readonly briefs: BriefService,
  ) {}

  find({ kind, id }: CitationQuestion): Promise<CitationAnswer> {
    return this.transactions.run(SYSTEM, async (tx) => {
      if (kind === 'entry') return this.briefs.citation(tx, id);
      const [passage] = await this.passages.find(tx, [id]);
      if (passage === undefined) return { outcome: 'unknown', quotation: null, countries: [], sources: [] };
      return { outcome: 'citable', quotation: passage.text, countries: passage.report.countries, sources: [citedSource(passage)] };
    });
  }
}
