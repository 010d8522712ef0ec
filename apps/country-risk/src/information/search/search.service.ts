import { Injectable } from '@nestjs/common';
import { Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, invalidField } from '@safeguard/platform';
import type { BriefEntryView } from '../brief/brief.dto.js';
import { BriefService } from '../brief/brief.service.js';
import { PassageService } from '../report/passage.service.js';
import { reportView } from '../report/report.dto.js';
import type { PassageView } from '../report/report.dto.js';
import { isInUse } from '../report/report.js';
import type { Report } from '../report/report.js';
import { ReportService } from '../report/report.service.js';
import { searchWords } from '../search-words.js';
import { pickCandidates } from './candidates.js';
import { stemsIn } from './concepts.js';
import type { Concept } from './concepts.js';
import { QuestionService } from './question.service.js';
import { bestFirst, Ranking, recency, unmatchedWords } from './ranking.js';
import type { Candidate } from './ranking.js';
import type { PassageSearchDto, PassageSearchView } from './search.dto.js';
import { analyseTexts, indexEntries, passageCounts, passagesAt } from './search.queries.js';

const DEFAULT_LIMIT = 10;
const MAX_ENTRIES = 5;

/** Results, with the positions of the searched words in them. */
interface Results<T> {
  readonly views: T[];
  readonly texts: readonly Candidate[];
}

const NO_RESULTS: Results<never> = { views: [], texts: [] };

/** Searches a country's reports and brief. A question may hold a name, so nothing here stores, logs or audits it. */
@Injectable()
export class SearchService {
  constructor(
    private readonly transactions: Transactions,
    private readonly questions: QuestionService,
    private readonly reports: ReportService,
    private readonly passages: PassageService,
    private readonly briefs: BriefService,
    private readonly clock: Clock,
  ) {}

  search(caller: AccessContext, country: string, asked: PassageSearchDto): Promise<PassageSearchView> {
    const question = asked.q?.trim() ?? '';
    const topic = asked.topic ?? undefined;
    if (question === '' && topic === undefined) throw invalidField('#/q', 'is-not-empty', 'Give a question in q, a topic, or both.');
    return this.transactions.run(caller, async (tx) => {
      const reports = (await this.reports.ofCountry(tx, country)).filter(isInUse);
      const { concepts, stopWords } = await this.questions.analyse(tx, question, topic, reports);
      const entries = (await this.briefs.entries(tx, country)).filter((entry) => topic === undefined || entry.topic === topic);
      const passages = await this.bestPassages(tx, reports, concepts, asked.limit ?? DEFAULT_LIMIT);
      const partlyRead = reports.filter(({ unreadPages }) => unreadPages.length > 0).map(reportView);
      if (question === '') return { items: passages.views, entries, unmatched: [], partlyRead };
      const best = await this.bestEntries(tx, entries, concepts);
      const unmatched = unmatchedWords(concepts, [...passages.texts, ...best.texts]).filter((word) => !stopWords.includes(word));
      return { items: passages.views, entries: best.views, unmatched, partlyRead };
    });
  }

  private async bestPassages(tx: Tx, inUse: readonly Report[], concepts: readonly Concept[], limit: number): Promise<Results<PassageView>> {
    if (inUse.length === 0) return NO_RESULTS;
    const stems = stemsIn(concepts);
    const reports = inUse.map(({ reportId, publishedOn }) => ({ reportId, recency: recency(publishedOn, this.clock.now()) }));
    const reportIds = inUse.map(({ reportId }) => reportId);
    const ranking = new Ranking(concepts, {
      total: inUse.reduce((sum, { passageCount }) => sum + passageCount, 0),
      ofStem: await passageCounts(tx, reportIds, stems),
    });
    const probes = ranking.probes();
    const entries = await indexEntries(
      tx,
      reportIds,
      probes.map(({ stem }) => stem),
    );
    const candidates = await passagesAt(tx, pickCandidates(reports, probes, entries), stems);
    const best = bestFirst(candidates, (candidate) => ranking.score(candidate) * candidate.recency).slice(0, limit);
    const ids = best.map(({ passageId }) => passageId);
    return { views: await this.passages.find(tx, ids), texts: best };
  }

  /** A brief is small enough to rank without an index. An entry's topic serves as its heading. */
  private async bestEntries(tx: Tx, entries: readonly BriefEntryView[], concepts: readonly Concept[]): Promise<Results<BriefEntryView>> {
    if (entries.length === 0) return NO_RESULTS;
    const stems = stemsIn(concepts);
    const texts = entries.map(({ text, topic }) => ({ words: searchWords(text).join(' '), heading: searchWords(topic).join(' ') }));
    const candidates = await analyseTexts(tx, texts, stems);
    const countOf = (stem: string): number =>
      candidates.filter(({ words, heading }) => Object.hasOwn(words, stem) || Object.hasOwn(heading, stem)).length;
    const ranking = new Ranking(concepts, { total: entries.length, ofStem: new Map(stems.map((stem) => [stem, countOf(stem)])) });
    const scores = candidates.map((candidate) => ranking.score(candidate));
    const best = <T>(items: readonly T[]): T[] => bestFirst(items, (_, index) => scores[index] ?? 0).slice(0, MAX_ENTRIES);
    return { views: best(entries), texts: best(candidates) };
  }
}
