import { endsSentence, PARAGRAPH_NUMBER } from './passage.js';
import type { Line } from './pdf-lines.js';

/** Running heads lie within this share of the page's height from its edge. */
const MARGIN = 0.12;
/** At least this many font sizes separate a running head from the text. */
const GAP = 1.6;
const PAGE_NUMBER = /^[-– ]*(page )?(\d{1,4}|[ivx]{1,5})( ?(of|\/) ?\d{1,4})?[-– ]*$/i;

const keyOf = ({ text, y }: Line): string => `${String(Math.round(y / 4))} ${text.replace(/\d+/g, '#').replace(/[ |]/g, '')}`;

/** Removes page numbers, and the lines that recur at the same place in the top or bottom margin. */
export function withoutFurniture(pages: readonly (readonly Line[])[]): Line[][] {
  const counts = new Map<string, number>();
  for (const lines of pages)
    for (const key of new Set(lines.filter(({ margin }) => margin < MARGIN).map(keyOf))) counts.set(key, (counts.get(key) ?? 0) + 1);
  // Left and right pages may have different heads.
  const often = pages.length < 6 ? 2 : 3;
  const isRecurring = (line: Line): boolean =>
    line.margin < MARGIN &&
    (PAGE_NUMBER.test(line.text) || (counts.get(keyOf(line)) ?? 0) >= often) &&
    !(PARAGRAPH_NUMBER.test(line.text) && endsSentence(line.text));

  const furnitureAt = (fromEdge: readonly Line[]): Line[] => {
    const firstOfText = fromEdge.findIndex((line) => !isRecurring(line));
    const recurring = fromEdge.slice(0, firstOfText === -1 ? undefined : firstOfText);
    const last = recurring.findLastIndex(({ y, text }, index) => {
      const next = fromEdge[index + 1];
      return next === undefined || PAGE_NUMBER.test(text) || Math.abs(y - next.y) > next.size * GAP;
    });
    return recurring.slice(0, last + 1);
  };
  const furniture = new Set(
    pages.flatMap((lines) => {
      const fromTop = lines.toSorted((a, b) => b.y - a.y);
      return [...furnitureAt(fromTop), ...furnitureAt(fromTop.toReversed())];
    }),
  );
  // On some pages a table reaches up to the running head.
  const keys = new Set([...furniture].map(keyOf));
  return pages.map((lines) => lines.filter((line) => line.margin >= MARGIN || !keys.has(keyOf(line))));
}
