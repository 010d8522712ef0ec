import type { Pages, SubjectExport } from './export-parts.js';

async function* entries(pages: Pages): AsyncGenerator<string> {
  let between = '';
  for await (const page of pages) {
    if (page.length === 0) continue;
    yield between + JSON.stringify(page).slice(1, -1);
    between = ',';
  }
}

/** Streams the portable export as JSON, generating it while it is sent. */
export async function* portableExport({ exportedAt, files }: SubjectExport): AsyncGenerator<string> {
  yield `{"exportedAt":${JSON.stringify(exportedAt)},"files":[`;
  for (const [index, { caseRef, record, lists }] of files.entries()) {
    yield `${index === 0 ? '' : ','}${JSON.stringify({ caseRef, ...record }).slice(0, -1)}`;
    for (const [name, pages] of Object.entries(lists)) {
      yield `,${JSON.stringify(name)}:[`;
      yield* entries(pages());
      yield ']';
    }
    yield '}';
  }
  yield ']}';
}
