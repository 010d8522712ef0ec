import { useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { LEVEL_COLOURS } from './level.js';
import { SHOWN_HEIGHT, neighbour, SHAPES, WIDTH } from './shapes.js';

type Country = components['schemas']['CountryListItem'];

/** The country at which keyboard navigation starts. */
const FIRST = 'AL';

/** The map is one tab stop: arrow keys move between countries, and Enter opens one. The table beside it has the same data. */
export default function WorldMap({ countries }: { readonly countries: readonly Country[] }) {
  const { t } = useTranslation(['world', 'terms']);
  const format = useFormat();
  const map = useRef<SVGSVGElement>(null);
  const [current, setCurrent] = useState(FIRST);
  const [isFocused, setFocused] = useState(false);
  const levels = new Map(countries.map(({ country, level }) => [country, level]));
  const move = (event: KeyboardEvent): void => {
    const next = neighbour(current, event.key);
    if (next === undefined) return;
    event.preventDefault();
    setCurrent(next);
    map.current?.querySelector<SVGAElement>(`[data-country="${next}"]`)?.focus();
  };
  return (
    <svg
      ref={map}
      viewBox={`0 0 ${WIDTH} ${SHOWN_HEIGHT}`}
      width="100%"
      role="group"
      aria-label={t('map')}
      onKeyDown={move}
      onFocus={() => setFocused(true)}
      onBlur={() => setFocused(false)}
    >
      {SHAPES.map(({ code, path }) => {
        const level = levels.get(code) ?? 'unknown';
        const name = `${format.country(code)}: ${t(`terms:level.${level}`)}`;
        return (
          <Link key={code} href={`/countries/${code}`} asChild>
            <a data-country={code} tabIndex={code === current ? 0 : -1} aria-label={name} onFocus={() => setCurrent(code)}>
              <title>{name}</title>
              <path d={path} fill={LEVEL_COLOURS[level]} stroke="var(--mantine-color-body)" strokeWidth={0.5} />
            </a>
          </Link>
        );
      })}
      {/* Drawn last, so that nothing covers the outline of the focused country. */}
      {isFocused && (
        <path
          d={SHAPES.find(({ code }) => code === current)?.path}
          fill="none"
          stroke="var(--mantine-color-text)"
          strokeWidth={2.5}
          pointerEvents="none"
        />
      )}
    </svg>
  );
}
