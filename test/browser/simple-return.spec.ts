import { assessmentJourney } from './roles/assessor.js';
import { refusalJourney } from './roles/refusal.js';
import { sharedScene } from './roles/scene.js';
import { simpleReturnJourney } from './roles/simple-return.js';

const scene = sharedScene();
describe('a simple return', () => simpleReturnJourney(scene));
describe('a written assessment', () => assessmentJourney(scene));
describe('a refusal', () => refusalJourney(scene));
