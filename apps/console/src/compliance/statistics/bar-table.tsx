import { Button, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { BarChart } from '../../shared/ui/bar-chart.js';
import { Card } from '../../shared/ui/card.js';
import { csvOf } from '../../shared/ui/csv.js';
import { download } from '../../shared/ui/download.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { csvRowsOf } from './figure-rows.js';
import type { Bar, Figures } from './figure-rows.js';
import { useFigureWords } from './use-figure-words.js';

interface Props extends Figures {
  readonly title: string;
  /** The heading of the first column. */
  readonly of: string;
  /** The name of the CSV file, without extension. Without it, the table offers no download. */
  readonly file?: string;
  /** Shown under the title. */
  readonly note?: string | undefined;
  /** The unit of the numbers, if they are not counts. */
  readonly measure?: string;
  /** The list of all counted cases. */
  readonly totalHref?: string;
  /** Shown instead of an empty table. */
  readonly empty?: string;
  /** The value that fills a whole bar, if it is not the highest count. */
  readonly scale?: number;
  /** Formats a number for display, for example as money. The CSV keeps the plain number. */
  readonly written?: (count: number) => string;
}

/** A chart of statistics with its total, which can be downloaded as CSV. */
export function BarTable({ title, of, file, note, measure, totalHref, empty, scale, written, ...figures }: Props) {
  const { bars, total, isRounded = false } = figures;
  const words = useFigureWords();
  const { t } = useTranslation('statistics');
  const format = useFormat();
  const totals = total === undefined || total === 0 ? [] : [{ label: t('total'), count: total, href: totalHref }];
  const all: readonly Bar[] = [...bars, ...totals];
  const shown = (count: number | null): string =>
    count === null ? t('hidden') : (written ?? (isRounded ? format.atMost : format.number))(count);
  const save = (name: string): void => {
    download(`${name}.csv`, 'text/csv', csvOf([[of, measure ?? t('count')], ...csvRowsOf(figures, words)]));
  };
  return (
    <Card
      title={title}
      aside={
        all.length > 0 &&
        file !== undefined && (
          <Button size="xs" variant="default" aria-label={`${t('csv')}: ${title}`} onClick={() => save(file)}>
            {t('csv')}
          </Button>
        )
      }
    >
      {note !== undefined && all.length > 0 && <SideNote>{note}</SideNote>}
      {all.length === 0 ? (
        <Text c="dimmed">{empty ?? t('none')}</Text>
      ) : (
        <BarChart
          label={title}
          head={[of, measure ?? t('count')]}
          scale={scale}
          bars={all.map(({ label, count, href }, index) => ({
            label,
            href,
            text: shown(count),
            length: index < bars.length ? count : null,
          }))}
        />
      )}
    </Card>
  );
}
