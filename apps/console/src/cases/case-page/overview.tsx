import { Title } from '@mantine/core';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { Representatives } from '../beside/representatives.js';
import { Facts } from '../case/facts.js';
import { FileNumbers } from '../case/file-numbers.js';
import { LinkedCases } from '../case/linked-cases.js';
import { Objections } from '../case/objections.js';
import { OtherActions } from '../case/other-actions.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { Responsible } from '../case/responsible.js';
import { Stop } from '../case/stop.js';
import { WaitingForAnalyst } from '../case/waiting-for-analyst.js';
import { WhoItIs } from '../oversight/client-file.js';
import { SupplyDocuments } from '../samples/supply-documents.js';
import { FindingsSummary } from './findings-summary.js';
import { OfficerVerdict } from './officer-verdict.js';
import { ReferralCard } from './referral-card.js';

const Travellers = lazy(() => import('../travellers/travellers.js'));
const CorrectIdentity = lazy(() => import('../travellers/correct-identity.js'));

function Identity({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('officer');
  return (
    <section aria-labelledby="who-it-is">
      <Title order={2} id="who-it-is" mb="xs">
        {t('register.person')}
      </Title>
      <WhoItIs
        planned={planned}
        actsOn={(personRef, known) => (
          <Suspense>
            <CorrectIdentity planned={planned} personRef={personRef} known={known} />
          </Suspense>
        )}
      />
    </section>
  );
}

interface Props {
  readonly planned: PlannedReturn;
  readonly onHandedOver: (to: string) => void;
}

/** The officer's first tab: the next step, what holds the case, and who is involved. */
export function Overview({ planned, onHandedOver }: Props) {
  return (
    <>
      <OfficerVerdict planned={planned} />
      <WaitingForAnalyst planned={planned} />
      <LinkedCases planned={planned} />
      <Objections planned={planned} />
      <SupplyDocuments planned={planned} />
      <FindingsSummary planned={planned} />
      <div className="case-cards">
        <Facts planned={planned} />
      </div>
      <div className="case-cards">
        <ReferralCard planned={planned} />
      </div>
      <div className="case-cards">
        <Identity planned={planned} />
        <Suspense>
          <Travellers planned={planned} />
        </Suspense>
        <Representatives caseRef={planned.caseRef} />
      </div>
      <div className="case-cards">
        <Responsible planned={planned} onHandedOver={onHandedOver} />
        <FileNumbers planned={planned} />
      </div>
      <div className="case-cards">
        {/* First in its row: notices of new alerts cover the other corner. */}
        <Stop planned={planned} />
        <OtherActions planned={planned} />
      </div>
    </>
  );
}
