import { analystJourneys } from './roles/analyst.js';
import { liaisonJourneys } from './roles/liaison.js';
import { operatorJourneys } from './roles/operator.js';
import { partnerJourneys } from './roles/partner.js';
import { reintegrationJourney } from './roles/reintegration.js';
import { sharedScene } from './roles/scene.js';

const scene = sharedScene();
describe('partners', () => partnerJourneys(scene));
describe('liaisons', () => liaisonJourneys(scene));
describe('reintegration', () => reintegrationJourney(scene));
describe('operators', () => operatorJourneys(scene));
describe('analysts', () => analystJourneys(scene));
