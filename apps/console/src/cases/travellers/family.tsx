import { Anchor, Group, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { PlannedReturn } from '../case/planned-return.js';
import { useFacts } from '../../shared/facts/facts.js';

/** Returns the other returns in the family group, which must depart together with this one (G-14). */
export const othersOfFamily = ({ party, caseRef }: PlannedReturn) =>
  party?.kind === 'family' ? party.members.filter((other) => other.caseRef !== caseRef) : [];

/**
 * Lists the adults who can be named as a child's parent or removed from the group, with distinguishing details. Names are omitted, because
 * reading them needs a stated purpose.
 */
export function useFamilyAdults({ party }: PlannedReturn): { value: string; label: string }[] {
  const { t } = useTranslation('terms');
  const { nameOf, answerOf } = useFacts();
  return (party?.adults ?? []).map(({ caseRef, state, ageBand, gender }) => ({
    value: caseRef,
    label: [
      `${nameOf('ageBand')}: ${answerOf(ageBand)}`,
      `${nameOf('gender')}: ${answerOf(gender)}`,
      t(`state.${state as PlannedReturn['state']}`),
      caseNumberOf(caseRef),
    ].join(' · '),
  }));
}

interface Props {
  readonly planned: PlannedReturn;
  readonly title?: string;
  readonly isMeant?: (caseRef: string) => boolean;
}

export function Family({ planned, title, isMeant }: Props) {
  const { t } = useTranslation(['travellers', 'terms']);
  const others = othersOfFamily(planned).filter(({ caseRef }) => isMeant?.(caseRef) ?? true);
  if (others.length === 0) return null;
  return (
    <Group gap="xs">
      <Text>{title ?? t('family.together')}</Text>
      {others.map(({ caseRef, state }) => (
        <Anchor key={caseRef} component={Link} href={`/returns/${caseRef}`}>
          <bdi>{caseNumberOf(caseRef)}</bdi> ({t(`terms:state.${state as PlannedReturn['state']}`)})
        </Anchor>
      ))}
    </Group>
  );
}
