import { vocabularyLabelsIn } from '@safeguard/contracts';
import type { Language } from '@safeguard/pages';
import type { WrittenCell } from '@safeguard/uploads';
import type { RecommendationView } from './recommendation.dto.js';

const COLUMNS = ['issued', 'monitor', 'authority', 'text', 'state', 'due', 'answered', 'answer', 'reasons', 'action', 'action-due', 'closed', 'closing']; // prettier-ignore

const day = (time: string | null | undefined): Date | null => (time == null ? null : new Date(time.slice(0, 10)));

/** Builds one row for each recommendation, with the authority's latest response. */
export function registerTable(recommendations: readonly RecommendationView[], language: Language) {
  const words = vocabularyLabelsIn(language);
  const stateOf = (state: string): string => words.get(`recommendation.${state}`) ?? state;
  const rows = recommendations.map(
    ({ issuedAt, organisation, authority, text, state, dueOn, answers, closedAt, closingReasons }): WrittenCell[] => {
      const last = answers.at(-1);
      return [
        ...[day(issuedAt), organisation, authority, text, stateOf(state), day(dueOn)],
        ...[day(last?.answeredAt), last === undefined ? null : stateOf(last.answer), last?.reasons ?? null],
        ...[last?.action ?? null, day(last?.actionDueOn), day(closedAt), closingReasons],
      ];
    },
  );
  return { header: COLUMNS.map((column) => words.get(`recommendations.${column}`) ?? column), rows };
}
