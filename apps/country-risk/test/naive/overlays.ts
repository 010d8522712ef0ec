import { enforced, SAFEGUARDS } from './section-5-safeguards.js';
import type { NaiveSafeguard } from './section-5-safeguards.js';

const { 'SG-32': care } = SAFEGUARDS;
if (care === undefined) throw new Error('the reference has SG-32');

/** What the sources of each overlay say, in the words of the reference: added to the core, or in place of its safeguard. */
export const OF_STATES: Readonly<Record<string, Readonly<Record<string, NaiveSafeguard>>>> = {
  // Consolidated act on immigration, art. 19(2)(d) and (a)
  IT: {
    'SG-IT-01': {
      bar: true,
      applies: (h) => enforced(h) && (h.may('pregnancy', 'early', 'late', 'recent-birth') || h.maybe('newParent')),
      met: () => false,
    },
    'SG-IT-02': {
      bar: true,
      applies: (h) => enforced(h) && h.maybe('isChild') && h.may('childSituation', 'separated', 'unaccompanied'),
      met: () => false,
    },
  },
  // Residence Act, section 58(1a)
  DE: { 'SG-32': { ...care, met: (h, s) => care.met(h, s) && h.is('arrivalMet', 'yes') && h.ev('EV-22') } },
};
