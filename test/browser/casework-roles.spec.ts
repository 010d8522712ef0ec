import { accessibilityChecks } from './roles/accessibility.js';
import { deciderJourneys } from './roles/decider.js';
import { firstResponderJourneys } from './roles/first-responder.js';
import { identifierJourneys } from './roles/identifier.js';
import { importJourneys } from './roles/imports.js';
import { noticeJourneys } from './roles/notices.js';
import { officerJourneys } from './roles/officer.js';
import { sharedScene } from './roles/scene.js';

const scene = sharedScene();
describe('officers', () => officerJourneys(scene));
describe('deciders', () => deciderJourneys(scene));
describe('first responders', () => firstResponderJourneys(scene));
describe('identifiers', () => identifierJourneys(scene));
describe('imports', () => importJourneys(scene));
describe('notices', () => noticeJourneys(scene));
describe('accessibility', () => accessibilityChecks(scene));
