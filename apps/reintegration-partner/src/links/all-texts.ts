import type { Language } from '@safeguard/pages';
import { ar } from './texts/ar.js';
import { en } from './texts/en.js';
import { es } from './texts/es.js';
import { fr } from './texts/fr.js';
import { ro } from './texts/ro.js';
import { ru } from './texts/ru.js';
import { sq } from './texts/sq.js';
import { tr } from './texts/tr.js';
import { uk } from './texts/uk.js';
import type { Texts } from './texts.js';

export const TEXTS: Readonly<Record<Language, Texts>> = { en, fr, es, ro, sq, uk, ru, tr, ar };
