import { Text } from '@mantine/core';
import { TextList } from '../../shared/ui/text-list.js';
import { statedConcerns } from '../case/assessment.js';
import type { OpenSafeguard, PlannedReturn } from '../case/planned-return.js';
import { barWording } from '../case/voluntary.js';
import { letterGrounds } from './letter-grounds.js';
import type { LetterLocale } from './letter-locale.js';

function Listed({ heading, lines }: { readonly heading: string; readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <>
      <Text>{heading}</Text>
      <TextList items={lines} />
    </>
  );
}

interface Props {
  readonly words: LetterLocale;
  readonly planned: PlannedReturn;
  /** The safeguards that block the return. */
  readonly codes: readonly string[];
  readonly isRefused: boolean;
  readonly showsPrivateDetails: boolean;
}

/** The legal bar, adverse findings and reported risks behind a refusal or a suspension, in the language of the letter. */
export function Grounds({ words: { t, term, shared, language }, planned, codes, isRefused, showsPrivateDetails }: Props) {
  const concerns = isRefused && showsPrivateDetails ? statedConcerns(planned) : [];
  const { prohibiting, awaited, findings, isSupportDeclined, risks } = letterGrounds(planned.openSafeguards, codes, concerns);
  const titleOf = ({ code, title }: Pick<OpenSafeguard, 'code' | 'title'>): string => shared(`terms:${code}`, { defaultValue: title });
  // A refused return waits for nothing.
  const bars = [...prohibiting, ...(isRefused ? [] : awaited)].map((open) =>
    shared(`case-page:bar.${open.bar ?? 'pending'}.${open.code}`, { defaultValue: titleOf(open) }),
  );
  const grounds = bars.join(language === 'ar' ? '، ' : ', ');
  const lines = [
    ...findings.map((open) => shared('case-page:open.line', { title: titleOf(open), status: term('standing.adverse') })),
    ...(isSupportDeclined ? [shared('case-page:open.declined')] : []),
  ];
  return (
    <>
      {bars.length > 0 && (
        <Text fw={600}>{shared(`case-page:bar.${prohibiting.length > 0 ? barWording(planned) : 'waits'}`, { grounds })}.</Text>
      )}
      <Listed heading={t('stands')} lines={lines} />
      <Listed heading={`${shared('case-page:reported.title')}:`} lines={risks.map((fact) => shared(`facts:${fact}`))} />
    </>
  );
}
