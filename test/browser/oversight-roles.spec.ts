import { FULL_RUN } from '@safeguard/testing';
import { barredReturnJourneys } from './roles/barred-return.js';
import { participantJourneys } from './roles/case-participants.js';
import { monitorJourneys } from './roles/monitor.js';
import { oversightJourneys } from './roles/oversight.js';
import { personJourneys } from './roles/person.js';
import { sharedScene } from './roles/scene.js';
import { sessionJourneys } from './roles/sessions.js';
import { statisticsJourneys } from './roles/statistics.js';

const scene = sharedScene();
describe('monitors', () => monitorJourneys(scene));
describe('the person', () => personJourneys(scene));
describe('a barred return', () => barredReturnJourneys(scene));
describe('oversight and data protection', () => oversightJourneys(scene));
describe('lawyers, guardians, counsellors and identifiers', () => participantJourneys(scene));
if (FULL_RUN) {
  describe('sessions and devices', () => sessionJourneys(scene));
  describe('statistics', () => statisticsJourneys(scene));
}
