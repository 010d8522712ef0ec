import { Anchor, Group, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { PlannedReturn } from '../case/planned-return.js';

/** References of the other returns without which this one does not depart (G-14). */
export const othersOfFamily = ({ party, caseRef }: PlannedReturn): string[] =>
  party?.kind === 'family' ? party.members.map((member) => member.caseRef).filter((other) => other !== caseRef) : [];

export function Family({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('travellers');
  const others = othersOfFamily(planned);
  if (others.length === 0) return null;
  return (
    <Group gap="xs">
      <Text>{t('family.together')}</Text>
      {others.map((caseRef) => (
        <Anchor key={caseRef} component={Link} href={`/returns/${caseRef}`}>
          <bdi>{caseRef.slice(-8)}</bdi>
        </Anchor>
      ))}
    </Group>
  );
}
