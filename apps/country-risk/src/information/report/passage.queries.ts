import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import type { Passage } from '../reading/passage.js';
import { BM25, configurationOf, searchWords } from '../search-words.js';

export interface StoredPassage extends Passage {
  readonly passageId: string;
  readonly reportId: string;
  readonly position: number;
}

/** Keeps the statements short, so that the service answers other requests between them. */
const PASSAGES_PER_STATEMENT = 200;
const COLUMNS = `p.passage_id AS "passageId", p.report_id AS "reportId", p.position, p.heading, p.page, p.paragraph, p.text, p.footnotes`;

/** Stores a report's passages and indexes their words. */
export async function insertPassages(tx: Tx, reportId: string, language: string, passages: readonly Passage[]): Promise<void> {
  for (let first = 0; first < passages.length; first += PASSAGES_PER_STATEMENT) {
    const rows = passages.slice(first, first + PASSAGES_PER_STATEMENT).map((passage, index) => ({
      ...passage,
      id: newId(),
      position: first + index,
      heading_words: searchWords(passage.heading ?? '').join(' '),
      words: searchWords(passage.text).join(' '),
    }));
    await tx.query(
      `INSERT INTO report_passage (passage_id, report_id, position, heading, page, paragraph, text, footnotes, heading_words, words)
       SELECT id, $1, position, heading, page, paragraph, text, footnotes,
              to_tsvector($2::regconfig, heading_words), to_tsvector($2::regconfig, words)
       FROM json_to_recordset($3) AS p (id uuid, position integer, heading text, page integer, paragraph text, text text,
                                        footnotes text[], heading_words text, words text)`,
      [reportId, configurationOf(language), JSON.stringify(rows)],
    );
  }
  await tx.query(
    `INSERT INTO report_word (report_id, stem, positions, strengths)
     SELECT $1, stem, array_agg(position), array_agg(frequency / (frequency + $2::real * (1 - $3::real + $3::real * size / $4::real)))
     FROM (SELECT p.position, w.lexeme COLLATE "C" AS stem, length(p.words) AS size,
                  (SELECT sum(CASE weight WHEN 'A' THEN $5::real ELSE 1 END) FROM unnest(w.weights) AS weight) AS frequency
           FROM report_passage p, unnest(setweight(p.heading_words, 'A') || p.words) AS w WHERE p.report_id = $1) AS counted
     GROUP BY stem`,
    [reportId, BM25.saturation, BM25.lengthEffect, BM25.typicalLength, BM25.headingWeight],
  );
}

export const passagesById = (tx: Tx, passageIds: readonly string[]): Promise<StoredPassage[]> =>
  tx.query(
    `SELECT ${COLUMNS} FROM unnest($1::uuid[]) WITH ORDINALITY AS asked (id, place) JOIN report_passage p ON p.passage_id = asked.id
     ORDER BY asked.place`,
    [passageIds],
  );

/** Returns a passage with its neighbours, in reading order. */
export const passagesAround = (tx: Tx, passageId: string, distance: number): Promise<StoredPassage[]> =>
  tx.query(
    `SELECT ${COLUMNS} FROM report_passage centre
     JOIN report_passage p ON p.report_id = centre.report_id AND p.position BETWEEN centre.position - $2 AND centre.position + $2
     WHERE centre.passage_id = $1 ORDER BY p.position`,
    [passageId, distance],
  );
