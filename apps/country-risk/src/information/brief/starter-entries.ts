import { COUNTRY_TOPICS, regionMismatchReason } from '@safeguard/contracts';
import type { CountryTopic } from '@safeguard/contracts';
import { canonicalJson, digestOf } from '../../rulebook/canonical.js';
import { ENTRY_KINDS } from './brief-entry.js';
import type { EntryContent, EntryKind, OutsideSource } from './brief-entry.js';

/** The content of a file in apps/country-risk/briefs. */
export interface StarterBrief {
  readonly country: string;
  readonly sources: Readonly<Record<string, Omit<OutsideSource, 'paragraph'>>>;
  readonly entries: readonly {
    /** Identifies the entry across releases. */
    readonly id: string;
    readonly topic: CountryTopic;
    readonly region?: string;
    readonly kind: EntryKind;
    readonly text: string;
    readonly source: string;
    readonly paragraph: string;
  }[];
}

export interface StarterEntry extends Omit<EntryContent, 'passageIds'> {
  readonly starterId: string;
  readonly country: string;
  readonly digest: string;
}

export function starterEntries({ country, sources, entries }: StarterBrief): StarterEntry[] {
  return entries.map(({ id, topic, region = null, kind, text, source, paragraph }) => {
    const fault = (detail: string): Error => new Error(`starter entry ${id}: ${detail}`);
    const document = sources[source];
    if (document === undefined) throw fault(`the source must be one of ${Object.keys(sources).join(', ')}`);
    if (!COUNTRY_TOPICS.includes(topic)) throw fault(`the topic must be one of ${COUNTRY_TOPICS.join(', ')}`);
    if (!ENTRY_KINDS.includes(kind)) throw fault(`the kind must be one of ${ENTRY_KINDS.join(', ')}`);
    const mismatch = region === null ? null : regionMismatchReason(country, region);
    if (mismatch !== null) throw fault(`the region ${mismatch}`);
    const content = { topic, region, kind, text, outsideSource: { ...document, paragraph } };
    return { ...content, starterId: id, country, digest: digestOf(canonicalJson(content)) };
  });
}
