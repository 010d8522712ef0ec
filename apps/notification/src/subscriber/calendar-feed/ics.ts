/** A deadline with the fields of an RFC 5545 event. */
export interface Deadline {
  readonly id: string;
  readonly version: number;
  readonly summary: string;
  readonly description: string;
  readonly dueAt: Date;
  readonly link: string;
}

const stamp = (instant: Date): string => instant.toISOString().replace(/[-:]|\.\d{3}/g, '');
const escaped = (text: string): string => text.replace(/[\\;,]/g, (character) => `\\${character}`).replace(/\r?\n/g, '\\n');

/** Folds a line at 75 bytes and continues it after a space (RFC 5545, 3.1). Never splits a character. */
function folded(line: string): string {
  const lines: string[] = [];
  let current = '';
  for (const character of line) {
    if (Buffer.byteLength(current + character) > 75) {
      lines.push(current);
      current = ' ';
    }
    current += character;
  }
  return [...lines, current].join('\r\n');
}

/** Builds a calendar that programs poll. Deadlines that were met are simply left out. */
export function icsOf(deadlines: readonly Deadline[], now: Date): string {
  const events = deadlines.flatMap(({ id, version, summary, description, dueAt, link }) => [
    'BEGIN:VEVENT',
    `UID:${id}@return-safeguard`,
    `SEQUENCE:${version}`,
    `DTSTAMP:${stamp(now)}`,
    `DTSTART:${stamp(dueAt)}`,
    `SUMMARY:${escaped(summary)}`,
    `DESCRIPTION:${escaped(description)}`,
    `URL:${link}`,
    'TRANSP:TRANSPARENT',
    'END:VEVENT',
  ]);
  const head = ['BEGIN:VCALENDAR', 'VERSION:2.0', 'PRODID:-//Return Safeguard//Deadlines//EN', 'CALSCALE:GREGORIAN', 'METHOD:PUBLISH'];
  const name = ['X-WR-CALNAME:Return Safeguard', 'REFRESH-INTERVAL;VALUE=DURATION:PT15M'];
  return `${[...head, ...name, ...events, 'END:VCALENDAR'].map(folded).join('\r\n')}\r\n`;
}
