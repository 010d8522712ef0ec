import { ctdcRecords } from '@safeguard/testing';

/** Destinations invented for load runs, because the records contain neither a destination nor travel dates. */
const DESTINATIONS = [
  ['AL', 'AL-11'],
  ['MD', 'MD-CU'],
  ['GE', 'GE-TB'],
  ['UA', 'UA-46'],
  ['NG', 'NG-LA'],
] as const;

/** Returns `rows` records as CSV, with generated destinations, travel windows and file numbers. All other unknown facts stay unknown. */
export function recordsWithGeneratedDestinations(rows: number, window: { earliest: string; latest: string }): string {
  const [header = '', ...records] = ctdcRecords()
    .split(/\r?\n/)
    .filter((line) => line !== '');
  if (records.length < rows) throw new Error(`only ${String(records.length)} records`);
  const lines = records.slice(0, rows).map((record, index) => {
    const [country, region] = DESTINATIONS[index % DESTINATIONS.length]!;
    return `${record},${country},${region},${window.earliest},${window.latest},generated-${String(index)}`;
  });
  return [`${header},destinationCountry,destinationRegion,travelEarliest,travelLatest,fileNumber`, ...lines].join('\n');
}
