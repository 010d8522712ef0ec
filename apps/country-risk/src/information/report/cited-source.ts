import type { CitedSource } from '@safeguard/contracts';
import type { PassageView } from './report.dto.js';

export function citedSource({ report, paragraph, page }: PassageView): Readonly<CitedSource> {
  const { reportId, status, publisher, title, publishedOn, address } = report;
  return { reportId, reportStatus: status, publisher, title, publishedOn, paragraph, page, address };
}
