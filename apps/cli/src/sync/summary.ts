/** The parts of an import job that the command reports. */
export interface Job {
  readonly jobId: string;
  readonly status: string;
  readonly rows: Readonly<Record<'read' | 'accepted' | 'refused' | 'known' | 'applied', number>>;
  readonly update: Readonly<Record<'changed' | 'suspended' | 'atOnce' | 'waiting' | 'conflicts' | 'notOpen' | 'missing', number>>;
  readonly mayMissDanger?: boolean;
  readonly warnings: readonly string[];
  readonly waiting: { readonly for: string } | null;
}

export interface Refusal {
  readonly row: number;
  readonly fileNumber?: string;
  readonly column: string;
  readonly detail: string;
}

/** Prints only counts, row numbers and file numbers, because a nightly job's output ends up in logs and mail. */
export function summaryLines({ status, rows, update, warnings }: Job, refusals: readonly Refusal[]): string[] {
  const counts = [
    ['Rows read', rows.read],
    ['New cases', status === 'done' ? rows.applied : rows.accepted - rows.known],
    ['Changed cases', update.changed],
    ['Protective changes applied at once', update.atOnce],
    ['Approvals suspended', update.suspended],
    ['Changes waiting for an officer', update.waiting],
    ['Conflicts among them', update.conflicts],
    ['Changed rows of cases that are not open', update.notOpen],
    ['Open cases missing from the file', update.missing],
    ['Rows refused', rows.refused],
  ] as const;
  return [
    ...counts.map(([label, count]) => `${label}: ${String(count)}`),
    ...refusals.map(
      ({ row, fileNumber, column, detail }) =>
        `  row ${String(row)}${fileNumber === undefined ? '' : ` (${fileNumber})`}${column === '' ? '' : `, ${column}`}: ${detail}`,
    ),
    ...warnings.map((warning) => `Warning: ${warning}`),
  ];
}
