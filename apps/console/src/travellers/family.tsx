import { Anchor, Group, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { PlannedReturn } from '../case/planned-return.js';

/** The other returns without which this one does not depart (G-14). */
export function Family({ planned: { party, caseRef } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('travellers');
  const others = party?.kind === 'family' ? party.members.filter((member) => member.caseRef !== caseRef) : [];
  if (others.length === 0) return null;
  return (
    <Group gap="xs">
      <Text>{t('family.together')}</Text>
      {others.map((member) => (
        <Anchor key={member.caseRef} component={Link} href={`/returns/${member.caseRef}`}>
          <bdi>{member.caseRef.slice(-8)}</bdi>
        </Anchor>
      ))}
    </Group>
  );
}
