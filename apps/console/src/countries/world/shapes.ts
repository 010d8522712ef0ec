import { geoEqualEarth, geoPath } from 'd3-geo';
import { iso31661NumericToAlpha2 } from 'iso-3166';
import { feature } from 'topojson-client';
import atlas from 'world-atlas/countries-110m.json';

export interface Shape {
  /** ISO 3166-1 alpha-2. */
  readonly code: string;
  readonly path: string;
  readonly centre: readonly [x: number, y: number];
}

export const WIDTH = 960;
const HEIGHT = 467;
/** The map is cropped here, because Antarctica is left out. */
export const SHOWN_HEIGHT = 420;
const ANTARCTICA = 'AQ';
/** Countries without an ISO 3166-1 number, mapped to their commonly used code. */
const BY_NAME: Readonly<Record<string, string>> = { Kosovo: 'XK' };

type Atlas = Parameters<typeof feature>[0];

/** Projects the Natural Earth outlines (public domain) with an equal-area projection. */
function shapesOf(source: Atlas): readonly Shape[] {
  const found = feature(source, source.objects['countries'] as never) as unknown as GeoJSON.FeatureCollection<
    GeoJSON.Geometry,
    { readonly name: string }
  >;
  const path = geoPath(geoEqualEarth().fitSize([WIDTH, HEIGHT], { type: 'Sphere' })).digits(1);
  return found.features.flatMap((one) => {
    const code = BY_NAME[one.properties.name] ?? iso31661NumericToAlpha2[String(one.id)];
    const drawn = path(one);
    return code === undefined || code === ANTARCTICA || drawn === null ? [] : [{ code, path: drawn, centre: path.centroid(one) }];
  });
}

export const SHAPES = shapesOf(atlas as unknown as Atlas);

const STEPS: Readonly<Partial<Record<string, readonly [number, number]>>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/**
 * Finds the nearest country in the direction of an arrow key, counting sideways distance double. Returns undefined for other keys and at
 * the edge.
 */
export function neighbour(code: string, key: string): string | undefined {
  const step = STEPS[key];
  const from = SHAPES.find((shape) => shape.code === code)?.centre;
  if (step === undefined || from === undefined) return undefined;
  const [dx, dy] = step;
  const distances = SHAPES.map(({ code: other, centre: [x, y] }) => {
    const ahead = (x - from[0]) * dx + (y - from[1]) * dy;
    const aside = Math.abs((x - from[0]) * dy + (y - from[1]) * dx);
    return { other, far: ahead > 0 ? ahead + 2 * aside : Infinity };
  });
  const nearest = distances.reduce((best, one) => (one.far < best.far ? one : best));
  return nearest.far === Infinity ? undefined : nearest.other;
}
